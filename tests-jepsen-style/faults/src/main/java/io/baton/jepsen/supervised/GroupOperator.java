package io.baton.jepsen.supervised;

import io.baton.jepsen.cluster.LocalCluster;
import io.baton.proto.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Handover;
import io.baton.proto.v1.HelloRequest;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.ListEventsRequest;
import io.baton.proto.v1.ListMembersRequest;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Presence;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.RequestId;
import io.baton.proto.v1.SwitchoverRequest;
import io.baton.proto.v1.UpdateGroupRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/**
 * An operator's reads and commands for one group. It uses the cluster's own channels, because the
 * addresses that coordinators advertise may be valid only inside a trial's network. Not
 * thread-safe.
 */
public final class GroupOperator {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration RETRY_DELAY = Duration.ofMillis(20);
  private static final Set<Status.Code> RETRIED =
      Set.of(Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED);

  private final LocalCluster cluster;
  private final String name;
  private int coordinator;
  private long revision;

  private GroupOperator(LocalCluster cluster, String name) {
    this.cluster = cluster;
    this.name = name;
  }

  /** Creates the group. */
  public static GroupOperator create(LocalCluster cluster, String name, GroupSpec spec) {
    GroupOperator admin = new GroupOperator(cluster, name);
    admin.revision =
        admin.call(stub -> stub.hello(HelloRequest.getDefaultInstance())).getRevision();
    CreateGroupRequest request =
        CreateGroupRequest.newBuilder().setId(admin.newId()).setName(name).setSpec(spec).build();
    admin.revision = admin.call(stub -> stub.createGroup(request)).getRevision();
    return admin;
  }

  public String name() {
    return name;
  }

  public Group group() {
    GetGroupRequest request = GetGroupRequest.newBuilder().setName(name).build();
    return call(stub -> stub.getGroup(request)).getGroup();
  }

  /** Returns the member if it is present. */
  public Optional<Member> member(String id) {
    ListMembersRequest request = ListMembersRequest.newBuilder().setGroup(name).build();
    return call(stub -> stub.listMembers(request)).getMembersList().stream()
        .filter(member -> member.getId().equals(id))
        .filter(member -> member.getPresence() == Presence.PRESENCE_PRESENT)
        .findFirst();
  }

  /** Returns whether the member is present and READY. */
  public boolean isReady(String id) {
    return member(id).filter(m -> m.getReadiness() == Readiness.READINESS_READY).isPresent();
  }

  /** Returns the members that hold a started lease that is not being taken from them. */
  public List<String> actives() {
    return group().getLeasesList().stream()
        .filter(lease -> lease.getStarted() && lease.getRevokedAtRevision() == 0)
        .filter(lease -> !lease.hasRelease())
        .map(Lease::getMember)
        .toList();
  }

  /** Reads the leader's revision, on which the ids of later requests are based. */
  public void refreshRevision() {
    revision = call(stub -> stub.getStatus(GetStatusRequest.getDefaultInstance())).getRevision();
  }

  /** Sets the group's promote deadline, which moves no lease. */
  public void updatePromoteDeadline(long millis) {
    UpdateGroupRequest request =
        UpdateGroupRequest.newBuilder()
            .setId(newId())
            .setName(name)
            .setSpec(GroupSpec.newBuilder().setPromoteMillis(millis))
            .build();
    revision = call(stub -> stub.updateGroup(request)).getRevision();
  }

  /** Requests a switchover to the member, and returns without waiting for the handover. */
  public void switchoverTo(String member) {
    SwitchoverRequest request =
        SwitchoverRequest.newBuilder()
            .setId(newId())
            .setGroup(name)
            .setTo(member)
            .setWaitMillis(TIMEOUT.toMillis())
            .build();
    revision = call(stub -> stub.switchover(request)).getRevision();
  }

  /** Returns the newest completed handover in the group's history. */
  public Optional<Handover> lastHandover() {
    ListEventsRequest request =
        ListEventsRequest.newBuilder().setGroup(name).setNewestFirst(true).build();
    return call(stub -> stub.listEvents(request)).getEventsList().stream()
        .filter(Event::hasHandover)
        .map(Event::getHandover)
        .findFirst();
  }

  private RequestId newId() {
    return RequestId.newBuilder()
        .setClient(UUID.randomUUID().toString())
        .setSequence(1)
        .setBaseRevision(revision)
        .build();
  }

  /** Tries the coordinators in turn until the leader responds, and stays with that one. */
  private <T> T call(Function<AdminServiceBlockingStub, T> request) {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (true) {
      try {
        return request.apply(cluster.admin(coordinator, CALL_TIMEOUT));
      } catch (StatusRuntimeException e) {
        if (!RETRIED.contains(e.getStatus().getCode()) || System.nanoTime() - deadline > 0) {
          throw new IllegalStateException(name + ": request failed: " + e.getMessage(), e);
        }
        coordinator = (coordinator + 1) % cluster.size();
        LockSupport.parkNanos(RETRY_DELAY.toNanos());
      }
    }
  }
}
