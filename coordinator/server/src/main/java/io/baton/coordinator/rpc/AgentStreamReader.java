package io.baton.coordinator.rpc;

import io.baton.coordinator.rpc.auth.SessionAuthorizer;
import io.baton.coordinator.rpc.codec.AgentMessageCodec;
import io.baton.coordinator.rpc.codec.FieldValidation;
import io.baton.coordinator.rpc.codec.InvalidRequestException;
import io.baton.coordinator.rpc.codec.QuotedTexts;
import io.baton.coordinator.rpc.query.LocalRead;
import io.baton.coordinator.rpc.relay.CallRoute;
import io.baton.coordinator.service.CoordinatorApi;
import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.service.ResponseHandler;
import io.baton.coordinator.service.StateView;
import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.service.session.OpenRequest;
import io.baton.coordinator.service.session.ToAgent;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.job.JobCommand;
import io.baton.coordinator.state.lock.ClaimRef;
import io.baton.coordinator.state.spec.InputValidation;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.CoordinatorMessage;
import io.baton.proto.v1.GroupSpec;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the inbound side of one agent's session stream. A message is handled only after the core
 * thread has processed the previous one and is ready for more (see {@link StreamInbox}).
 *
 * <p>gRPC makes one call at a time. The fields {@code connection}, {@code resumedSession} and
 * {@code ended} are owned by the core thread.
 */
final class AgentStreamReader implements StreamObserver<AgentMessage> {
  private final CoordinatorApi api;
  private final CoreQueue core;
  private final StreamInbox inbox;
  private final AgentStreamWriter outbound;
  private final SessionAuthorizer authorizer;
  private final GrowthLimit growth;
  private final GroupCreationOnJoin groupCreation;
  private final boolean canUseRelay = CallRoute.canUseRelay();
  private boolean opened;
  private boolean omitsMessages;
  private CoordinatorApi.@Nullable AgentConnection connection;
  private long resumedSession;
  private boolean ended;

  AgentStreamReader(
      CoordinatorApi api,
      CoreQueue core,
      ServerCallStreamObserver<CoordinatorMessage> call,
      AgentStreamWriter outbound,
      SessionAuthorizer authorizer,
      GrowthLimit growth) {
    this.growth = growth;
    this.groupCreation = new GroupCreationOnJoin(growth, authorizer);
    this.authorizer = authorizer;
    this.api = api;
    this.core = core;
    this.inbox =
        new StreamInbox(core, () -> call.request(1), () -> failStream(GrpcErrors.overloaded()));
    this.outbound = outbound;
  }

  @Override
  public void onNext(AgentMessage message) {
    boolean first = !opened;
    opened = true;
    List<Runnable> handlers;
    try {
      handlers =
          first
              ? List.of(openTask(message))
              : AgentMessageCodec.unpack(message).stream().map(this::messageTask).toList();
    } catch (InvalidRequestException invalid) {
      handlers = List.of(() -> failStream(GrpcErrors.of(invalid)));
    }
    inbox.add(handlers, message.getSerializedSize());
  }

  @Override
  public void onError(Throwable cancelled) {
    end();
  }

  @Override
  public void onCompleted() {
    Runnable complete =
        () -> {
          outbound.complete();
          end();
        };
    inbox.add(List.of(complete), 0);
  }

  /** Closes the connection on the core thread. Called when either side has ended the stream. */
  void end() {
    core.execute(() -> {
      ended = true;
      if (connection != null) {
        connection.closed();
        connection = null;
      }
    });
  }

  private Runnable openTask(AgentMessage message) {
    OpenRequest open = AgentMessageCodec.open(message).withRelay(canUseRelay);
    omitsMessages = message.getOpen().getOmitsMessages();
    outbound.onOpen(message.getOpen());
    long seenRevision =
        FieldValidation.number("open.seen_revision", message.getOpen().getSeenRevision());
    return () ->
        authorizer.checkForRollback(
            open,
            seenRevision,
            new ResponseHandler<>() {
              @Override
              public void onResponse(Boolean rolledBack) {
                if (rolledBack) {
                  failStream(GrpcErrors.rolledBack(seenRevision));
                } else {
                  authorizer
                      .checkOpen(open)
                      .ifPresentOrElse(AgentStreamReader.this::failStream, () -> open(open));
                }
              }

              @Override
              public void onFailure(RequestFailure why) {
                outbound.close(why);
              }
            });
  }

  private void open(OpenRequest open) {
    if (!ended) {
      resumedSession = open.session();
      connection = api.open(open.withAccount(authorizer.account()), outbound);
      readNext();
    }
  }

  private void failStream(StatusRuntimeException why) {
    outbound.fail(why);
    end();
  }

  private Runnable messageTask(AgentMessage wire) {
    FromAgent message =
        AgentMessageCodec.decode(omitsMessages ? wire : QuotedTexts.removeFrom(wire));
    return () -> {
      if (wire.hasKeepAlive()) {
        authorizer.onKeepAlive(wire.getKeepAlive().getUnreachableCoordinatorsList());
        authorizer.onPeerChecks(wire.getKeepAlive().getPeerChecksList());
      }
      Optional<StatusRuntimeException> denied = authorizer.checkSession(session());
      if (denied.isPresent()) {
        failStream(denied.get());
      } else if (connection != null
          && message instanceof FromAgent.Join join
          && wire.getJoin().hasCreateGroup()) {
        createAndJoin(join, wire.getJoin().getCreateGroup());
      } else if (connection != null) {
        forward(connection, message);
        readNext();
      }
    };
  }

  private void readNext() {
    if (connection != null) {
      connection.whenReady(inbox::done);
    }
  }

  /** Handles no further message until the group is created, so that messages stay in order. */
  private void createAndJoin(FromAgent.Join join, GroupSpec spec) {
    if (rejectIfNotAllowed(join)) {
      readNext();
      return;
    }
    groupCreation.createIfMissing(
        join,
        spec,
        new ResponseHandler<>() {
          @Override
          public void onResponse(Optional<Outcome.Rejected> refused) {
            if (refused.isPresent()) {
              reject(join, refused.get());
            } else if (connection != null) {
              forward(connection, join);
            }
            readNext();
          }

          @Override
          public void onFailure(RequestFailure why) {
            outbound.close(why);
            end();
          }
        });
  }

  /**
   * Passes a message to the connection. A join that is invalid or not authorized, or a request over
   * its quota, is rejected here, so that it is never stored in the Raft log.
   */
  private void forward(CoordinatorApi.AgentConnection target, FromAgent message) {
    if (message instanceof FromAgent.Join join && rejectIfNotAllowed(join)) {
      return;
    }
    if (message instanceof FromAgent.Acquire lock && rejectIfOverQuota(lock, null)) {
      return;
    }
    if (message instanceof FromAgent.RequestJob job
        && rejectIfOverQuota(job.lock(), job.action())) {
      return;
    }
    target.received(message);
  }

  private boolean rejectIfNotAllowed(FromAgent.Join join) {
    Outcome.Rejected invalid = InputValidation.join(join.command(0));
    Outcome.Rejected refused = invalid != null ? invalid : authorizer.checkJoin(join);
    if (refused != null) {
      reject(join, refused);
    }
    return refused != null;
  }

  private void reject(FromAgent.Join join, Outcome.Rejected why) {
    outbound.rejectJoin(
        join, why, LocalRead.of(api, (StateView view) -> view.state().revision(), 0L));
  }

  private boolean rejectIfOverQuota(FromAgent.Acquire lock, JobCommand.@Nullable Action action) {
    Optional<Outcome.Rejected> refused =
        authorizer.checkAcquire(session(), lock, action).or(() -> growth.checkName(lock, action));
    ClaimRef ref = new ClaimRef(session(), lock.group(), lock.number());
    refused.ifPresent(why -> outbound.send(new ToAgent.ClaimState(ref, null, why)));
    return refused.isPresent();
  }

  private long session() {
    return Math.max(resumedSession, outbound.session());
  }
}
