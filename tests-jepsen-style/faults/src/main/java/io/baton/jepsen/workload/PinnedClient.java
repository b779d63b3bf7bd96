package io.baton.jepsen.workload;

import io.baton.jepsen.workload.AcknowledgedResponse.Kind;
import io.baton.jepsen.workload.Acknowledgements.SentRequest;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.AdminServiceGrpc.AdminServiceStub;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.GetGroupResponse;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.RequestId;
import io.baton.proto.v1.UpdateGroupRequest;
import io.baton.proto.v1.UpdateGroupResponse;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToLongFunction;

/**
 * A client that sends all requests to one coordinator, whether or not it is the leader. Each call
 * sends one request and returns, without waiting or retrying. A client that waited for responses or
 * followed the leader would not detect stale reads. Not thread-safe.
 */
public final class PinnedClient {
  private static final int TIMEOUT_SECONDS = 8;
  private static final int PROMOTE_MILLIS = 30_000;

  private final String node;
  private final AdminServiceStub stub;
  private final String group;
  private final boolean local;
  private final Acknowledgements acknowledgements;
  private final String client = UUID.randomUUID().toString();
  private final AtomicInteger inFlight = new AtomicInteger();
  private long sequence;

  /**
   * Creates a client for the given coordinator.
   *
   * @param group an existing group to read and update
   * @param local whether to use local reads, which are not linearizable. This serves only to verify
   *     that the checker detects stale reads.
   */
  public PinnedClient(
      String node,
      ManagedChannel channel,
      String group,
      boolean local,
      Acknowledgements acknowledgements) {
    this.node = node;
    this.stub = AdminServiceGrpc.newStub(channel);
    this.group = group;
    this.local = local;
    this.acknowledgements = acknowledgements;
  }

  /** Sends a read. */
  public void read() {
    GetGroupRequest request = GetGroupRequest.newBuilder().setName(group).setLocal(local).build();
    SentRequest sent = acknowledgements.recordRequest(Kind.READ, node);
    stubWithDeadline().getGroup(request, new Recorder<>(sent, GetGroupResponse::getRevision));
  }

  /** Sends a command that creates a new revision. */
  public void write() {
    sequence++;
    RequestId id =
        RequestId.newBuilder()
            .setClient(client)
            .setSequence(sequence)
            .setBaseRevision(acknowledgements.highestRevision())
            .build();
    UpdateGroupRequest request =
        UpdateGroupRequest.newBuilder()
            .setId(id)
            .setActor(Actor.newBuilder().setName("trials"))
            .setName(group)
            .setSpec(GroupSpec.newBuilder().setPromoteMillis(PROMOTE_MILLIS + sequence % 1_000))
            .build();
    SentRequest sent = acknowledgements.recordRequest(Kind.COMMAND, node);
    stubWithDeadline().updateGroup(request, new Recorder<>(sent, UpdateGroupResponse::getRevision));
  }

  /** Returns the number of requests that have neither succeeded nor failed yet. */
  public int inFlight() {
    return inFlight.get();
  }

  private AdminServiceStub stubWithDeadline() {
    return stub.withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  /**
   * Records successful responses. Errors are ignored, because rejecting a request is correct
   * behaviour here.
   */
  private final class Recorder<T> implements StreamObserver<T> {
    private final SentRequest sent;
    private final ToLongFunction<T> revision;

    Recorder(SentRequest sent, ToLongFunction<T> revision) {
      this.sent = sent;
      this.revision = revision;
      inFlight.incrementAndGet();
    }

    @Override
    public void onNext(T response) {
      acknowledgements.recordResponse(sent, revision.applyAsLong(response));
    }

    @Override
    public void onError(Throwable error) {
      inFlight.decrementAndGet();
    }

    @Override
    public void onCompleted() {
      inFlight.decrementAndGet();
    }
  }
}
