package io.baton.coordinator.rpc;

import io.baton.coordinator.rpc.codec.InvalidRequestException;
import io.baton.coordinator.rpc.query.LocalRead;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.ResponseHandler;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.Actor;
import io.baton.proto.v1.ReportCrashRequest;
import io.baton.proto.v1.ReportCrashResponse;
import io.baton.tls.CrashSecrets;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * Serves the reports of crash witnesses. The caller is not authenticated, so a report reaches the
 * Raft log only if its secret belongs to a session. Every other report gets the same empty response
 * from leaders and followers. Thread-safe.
 */
public final class CrashReports {
  /**
   * Keeps unauthenticated callers from filling the core queue, which they share with the agents.
   */
  static final int MAX_QUEUED = 64;

  private static final Actor WITNESS = new Actor("crash witness", "");

  private final CoordinatorApi api;
  private final CoreQueue core;
  private final Semaphore queued = new Semaphore(MAX_QUEUED);

  CrashReports(CoordinatorApi api, CoreQueue core) {
    this.api = api;
    this.core = core;
  }

  void report(ReportCrashRequest request, StreamObserver<ReportCrashResponse> out) {
    String secret = request.getSecret();
    if (secret.isEmpty() || secret.length() > CrashSecrets.MAX_CHARS) {
      out.onError(
          GrpcErrors.of(
              InvalidRequestException.field(
                  "secret", "must have 1 to " + CrashSecrets.MAX_CHARS + " characters")));
    } else if (!enqueue(CrashSecrets.agentId(secret), out)) {
      out.onError(GrpcErrors.overloaded());
    }
  }

  private boolean enqueue(String agent, StreamObserver<ReportCrashResponse> out) {
    if (!queued.tryAcquire()) {
      return false;
    }
    boolean offered =
        core.offer(() -> {
          queued.release();
          submit(api, agent, response -> UnaryResponse.send(out, response));
        });
    if (!offered) {
      queued.release();
    }
    return offered;
  }

  /**
   * Ends the sessions of an agent whose secret was presented. Must be called on the core thread.
   */
  public static void submit(
      CoordinatorApi api, String agent, Consumer<ReportCrashResponse> respond) {
    AgentCommand command = new AgentCommand.ReportCrash(agent);
    if (!LocalRead.of(
        api, view -> StateMachine.rejectionOf(view.state(), command) == null, false)) {
      respond.accept(ReportCrashResponse.getDefaultInstance());
      return;
    }
    api.submit(
        new CommandRequest(null, WITNESS, command),
        new ResponseHandler<>() {
          @Override
          public void onResponse(Outcome outcome) {
            respond.accept(
                ReportCrashResponse.newBuilder()
                    .setAccepted(outcome instanceof Outcome.Applied)
                    .build());
          }

          @Override
          public void onFailure(RequestFailure why) {
            respond.accept(ReportCrashResponse.newBuilder().setRetry(true).build());
          }
        });
  }
}
