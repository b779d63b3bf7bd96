package io.baton.coordinator.rpc;

import io.baton.coordinator.rpc.auth.SessionAuthorizer;
import io.baton.coordinator.rpc.codec.AgentMessageCodec;
import io.baton.coordinator.rpc.codec.FieldValidation;
import io.baton.coordinator.rpc.codec.InvalidRequestException;
import io.baton.coordinator.rpc.query.LocalRead;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.FromAgent;
import io.baton.coordinator.service.OpenRequest;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.ResponseHandler;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.spec.InputValidation;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.CoordinatorMessage;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the inbound side of one agent's session stream. The next message is requested from gRPC only after the core thread has processed the previous one and is ready for more. A stream therefore has at most one message in the core queue, and an agent that sends too fast is slowed by flow control. <p>gRPC makes one call at a time. The fields {@code connection}, {@code resumedSession} and {@code ended} are owned by the core thread.
 */
final class AgentStreamReader implements StreamObserver<AgentMessage> {
  private final CoordinatorApi api;
  private final CoreQueue core;
  private final ServerCallStreamObserver<CoordinatorMessage> call;
  private final AgentStreamWriter outbound;
  private final SessionAuthorizer guard;
  private boolean opened;
  private CoordinatorApi.@Nullable AgentConnection connection;
  private long resumed;
  private boolean ended;

  AgentStreamReader(
      CoordinatorApi api,
      CoreQueue core,
      ServerCallStreamObserver<CoordinatorMessage> call,
      AgentStreamWriter outbound,
      SessionAuthorizer guard) {
    this.guard = guard;
    this.api = api;
    this.core = core;
    this.call = call;
    this.outbound = outbound;
  }

  @Override
  public void onNext(AgentMessage message) {
    try {
      boolean first = !opened;
      opened = true;
      Runnable work = first ? opening(message) : received(AgentMessageCodec.decode(message));
      if (!core.offer(work)) {
        cutOff(GrpcErrors.overloaded());
      }
    } catch (InvalidRequestException invalid) {
      cutOff(GrpcErrors.of(invalid));
    }
  }

  @Override
  public void onError(Throwable cancelled) {
    end();
  }

  @Override
  public void onCompleted() {
    outbound.complete();
    end();
  }

  /**
   * Closes the connection on the core thread. Called when either side has ended the stream.
   */
  void end() {
    core.execute(
        () -> {
          ended = true;
          if (connection != null) {
            connection.closed();
            connection = null;
          }
        });
  }

  private Runnable opening(AgentMessage message) {
    OpenRequest open = AgentMessageCodec.open(message);
    long seen = FieldValidation.number("open.seen_revision", message.getOpen().getSeenRevision());
    return () ->
        guard.witness(
            open,
            seen,
            new ResponseHandler<>() {
              @Override
              public void answer(Boolean oldCopy) {
                if (oldCopy) {
                  cutOff(GrpcErrors.oldCopy(seen));
                } else {
                  guard
                      .ofOpen(open)
                      .ifPresentOrElse(AgentStreamReader.this::cutOff, () -> open(open));
                }
              }

              @Override
              public void refuse(RequestFailure why) {
                outbound.close(why);
              }
            });
  }

  private void open(OpenRequest open) {
    if (!ended) {
      resumed = open.session();
      connection = api.open(open, outbound);
      call.request(1);
    }
  }

  private void cutOff(StatusRuntimeException why) {
    outbound.fail(why);
    end();
  }

  private Runnable received(FromAgent message) {
    return () -> {
      Optional<StatusRuntimeException> denied =
          guard.ofSession(Math.max(resumed, outbound.session()));
      if (denied.isPresent()) {
        cutOff(denied.get());
      } else if (connection != null) {
        take(connection, message);
        connection.whenReady(() -> call.request(1));
      }
    };
  }

  /**
   * Passes a message to the connection. A join that is invalid or not authorized is rejected here, so that it is never stored in the Raft log.
   */
  private void take(CoordinatorApi.AgentConnection to, FromAgent message) {
    if (message instanceof FromAgent.Join join) {
      Outcome.Rejected invalid = InputValidation.join(join.command(0));
      Outcome.Rejected refused = invalid != null ? invalid : guard.ofJoin(join);
      if (refused != null) {
        outbound.refuse(
            join, refused, LocalRead.of(api, (StateView view) -> view.state().revision(), 0L));
        return;
      }
    }
    to.received(message);
  }
}
