package io.baton.coordinator.rpc;

import static io.baton.proto.v1.ExtensionServiceGrpc.getExtendMethod;

import io.baton.coordinator.rpc.auth.AuthInterceptor;
import io.baton.coordinator.rpc.auth.Caller;
import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.coordinator.rpc.auth.Permissions;
import io.baton.coordinator.rpc.auth.SessionAuthorizer;
import io.baton.coordinator.rpc.query.StatusFacts;
import io.baton.coordinator.service.extension.ExtensionVoter;
import io.baton.coordinator.service.extension.MajorityPoll;
import io.baton.coordinator.service.extension.VoterRequest;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.coordinator.task.PeriodicTask;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.ExtendRequest;
import io.baton.proto.v1.ExtendResponse;
import io.baton.proto.v1.ExtensionServiceGrpc;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Ticket;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import io.grpc.stub.StreamObserver;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Serves the agents' requests for extensions, which it passes to the voters in batches. It has a
 * thread of its own, because the core thread may be waiting for a disk. Thread-safe.
 */
public final class ExtensionEndpoint extends ExtensionServiceGrpc.ExtensionServiceImplBase
    implements StatusFacts, AutoCloseable {
  /** The pause after a batch. A request that arrives alone does not wait. */
  private static final long BATCH_MILLIS = 20;

  private static final long WARM_UP_SECONDS = 10;
  private static final int MAX_ID_BYTES = StateLimits.MAX_TEXT_CHARS;

  private final ExtensionVoter voter;
  private final AuthInterceptor auth;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("baton-extension", true));

  /** The limit on a client's open calls bounds it. Equal requests are still separate calls. */
  private IdentityHashMap<VoterRequest.Extension, StreamObserver<ExtendResponse>> queued =
      new IdentityHashMap<>();

  private boolean batchScheduled;

  public ExtensionEndpoint(ExtensionVoter voter, AuthInterceptor auth) {
    this.voter = voter;
    this.auth = auth;
    voter.setAuthorizer((caller, memberships) ->
        Permissions.mayExtend(
            auth.access(), new Caller(caller.name(), caller.tokenHash(), false, ""), memberships));
  }

  /**
   * Keeps the classes loaded and the connections to the voters open. At a TTL of one second, the
   * first extension has no time for either.
   */
  public void keepWarm() {
    PeriodicTask.start(thread, 0, TimeUnit.SECONDS.toMillis(WARM_UP_SECONDS), this::warmUp);
  }

  private void warmUp() {
    var request =
        getExtendMethod()
            .parseRequest(
                getExtendMethod()
                    .streamRequest(
                        ExtendRequest.newBuilder()
                            .setTicket(Ticket.newBuilder().setVoters(voter.latestVoters()))
                            .build()));
    MajorityPoll.extend(
        voter,
        List.of(decode(request, new VoterRequest.Caller("", "", 0))),
        (refused, confirmed) -> {
          var _ = encode(confirmed);
        });
  }

  @Override
  public void extend(ExtendRequest request, StreamObserver<ExtendResponse> out) {
    Caller caller = AuthInterceptor.caller();
    long checkedIndex = voter.appliedIndex();
    Optional<StatusRuntimeException> denial =
        SessionAuthorizer.checkExtension(
            auth, caller, request.getSession(), voter.memberships(request.getSession()));
    if (denial.isPresent()) {
      out.onError(denial.get());
    } else if (request.getAgentIdBytes().size() > MAX_ID_BYTES
        || request.getClusterIdBytes().size() > MAX_ID_BYTES) {
      // Such a request could make the batch too large, and so fail those of other agents.
      String field = request.getAgentIdBytes().size() > MAX_ID_BYTES ? "agent_id" : "cluster_id";
      out.onError(
          GrpcErrors.of(
              GrpcErrors.detail(
                  ErrorCode.ERROR_CODE_INVALID,
                  field,
                  "must have at most " + MAX_ID_BYTES + " bytes")));
    } else {
      enqueue(
          decode(request, new VoterRequest.Caller(caller.name(), caller.tokenHash(), checkedIndex)),
          out);
    }
  }

  private synchronized void enqueue(
      VoterRequest.Extension request, StreamObserver<ExtendResponse> out) {
    queued.put(request, out);
    if (!batchScheduled) {
      thread.execute(this::sendBatch);
      batchScheduled = true;
    }
  }

  private void sendBatch() {
    IdentityHashMap<VoterRequest.Extension, StreamObserver<ExtendResponse>> batch;
    synchronized (this) {
      batch = queued;
      batchScheduled = !batch.isEmpty();
      if (batch.isEmpty()) {
        return;
      }
      queued = new IdentityHashMap<>();
      var _ = thread.schedule(this::sendBatch, BATCH_MILLIS, TimeUnit.MILLISECONDS);
    }
    MajorityPoll.extend(
        voter,
        List.copyOf(batch.keySet()),
        (request, confirmed) -> {
          StreamObserver<ExtendResponse> out = Objects.requireNonNull(batch.get(request));
          out.onNext(encode(confirmed));
          out.onCompleted();
        });
  }

  private static VoterRequest.Extension decode(ExtendRequest request, VoterRequest.Caller caller) {
    return new VoterRequest.Extension(
        request.getClusterId(),
        request.getSession(),
        request.getAgentId(),
        request.getTicket().getIndex(),
        request.getTicket().getVoters(),
        request.getTtlMillis(),
        request.getRemainingMillis(),
        request.getUnreportedFailure(),
        caller);
  }

  private static ExtendResponse encode(boolean confirmed) {
    return ExtendResponse.newBuilder().setConfirmed(confirmed).build();
  }

  @Override
  public void addTo(GetStatusResponse.Builder status, GroupScope scope) {
    LongSummaryStatistics remaining =
        voter.extendedSessions().entrySet().stream()
            .filter(
                each -> voter.memberships(each.getKey()).keySet().stream().anyMatch(scope::covers))
            .mapToLong(Map.Entry::getValue)
            .summaryStatistics();
    if (remaining.getCount() > 0) {
      status
          .setExtendedSessions((int) remaining.getCount())
          .setExtensionsRemainingMillis(remaining.getMin());
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
