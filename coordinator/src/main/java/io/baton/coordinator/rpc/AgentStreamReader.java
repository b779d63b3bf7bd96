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
 * One agent's stream, inwards. The next message is asked for when the core thread has taken the one
 * before and wants another, so that a stream never has more than one in the queue: a flood waits
 * with its sender.
 *
 * <p>gRPC calls it, one call at a time; {@code connection}, {@code resumed} and {@code ended}
 * belong to the core thread.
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

  /** The stream has ended, whoever ended it. */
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
   * A join that no state would take is refused here: it is not worth an entry of the log, which
   * keeps what it is given.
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
