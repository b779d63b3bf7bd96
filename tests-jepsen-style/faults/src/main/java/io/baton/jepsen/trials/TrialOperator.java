package io.baton.jepsen.trials;

import io.baton.jepsen.cluster.LocalCluster;
import io.baton.proto.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.FailoverRequest;
import io.baton.proto.v1.MemberName;
import io.baton.proto.v1.RequestId;
import io.baton.proto.v1.SwitchoverRequest;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * Prepares operator commands for the group of a {@link TrialCluster}. Running a prepared command
 * sends one request to the leader, and returns when the request has been accepted. Not thread-safe.
 */
public final class TrialOperator {
  private final LocalCluster cluster;
  private final LongSupplier revision;

  /**
   * Creates an operator for the given cluster.
   *
   * @param revision supplies the cluster's current revision
   */
  TrialOperator(LocalCluster cluster, LongSupplier revision) {
    this.cluster = cluster;
    this.revision = revision;
  }

  public Runnable switchover(int slot, TrialMember to) throws InterruptedException {
    SwitchoverRequest.Builder request =
        SwitchoverRequest.newBuilder().setGroup(TrialCluster.GROUP).setSlot(slot).setTo(to.id());
    return prepare(
        (stub, id) -> {
          var unused = stub.switchover(request.setId(id).build());
        });
  }

  /** Prepares a failover to the best candidate. */
  public Runnable failover() throws InterruptedException {
    FailoverRequest.Builder request = FailoverRequest.newBuilder().setGroup(TrialCluster.GROUP);
    return prepare(
        (stub, id) -> {
          var unused = stub.failover(request.setId(id).build());
        });
  }

  /** Returns a request to drain the given member. */
  public static DrainRequest member(TrialMember member) {
    return DrainRequest.newBuilder()
        .setMember(MemberName.newBuilder().setGroup(TrialCluster.GROUP).setMember(member.id()))
        .build();
  }

  /** Returns a request to drain the host of the given member. */
  public static DrainRequest hostOf(TrialMember member) {
    return DrainRequest.newBuilder().setHost(TrialCluster.hostOf(member.id())).build();
  }

  public Runnable drain(DrainRequest target) throws InterruptedException {
    return prepare(
        (stub, id) -> {
          var unused = stub.drain(target.toBuilder().setId(id).build());
        });
  }

  public Runnable undrain(DrainRequest target) throws InterruptedException {
    return drain(target.toBuilder().setUndrain(true).build());
  }

  private Runnable prepare(BiConsumer<AdminServiceBlockingStub, RequestId> request)
      throws InterruptedException {
    int leader = cluster.awaitLeader(TrialCluster.TIMEOUT);
    RequestId id =
        RequestId.newBuilder()
            .setClient(UUID.randomUUID().toString())
            .setSequence(1)
            .setBaseRevision(revision.getAsLong())
            .build();
    return () -> request.accept(cluster.admin(leader, TrialCluster.TIMEOUT), id);
  }
}
