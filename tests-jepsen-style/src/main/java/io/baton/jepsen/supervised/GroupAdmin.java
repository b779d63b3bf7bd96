package io.baton.jepsen.supervised;

import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.Endpoint;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Handover;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.ListEventsRequest;
import io.baton.proto.v1.ListMembersRequest;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Presence;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.SwitchoverRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** An operator's reads and commands for one group. Not thread-safe. */
public final class GroupAdmin implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final String name;
  private final ClusterClient client;

  private GroupAdmin(List<String> endpoints, String name) {
    this.name = name;
    this.client =
        new ClusterClient(endpoints.stream().map(Endpoint::parse).toList(), TIMEOUT, notice -> {});
  }

  /** Creates the group. */
  public static GroupAdmin create(List<String> endpoints, String name, GroupSpec spec) {
    GroupAdmin admin = new GroupAdmin(endpoints, name);
    CreateGroupRequest.Builder request =
        CreateGroupRequest.newBuilder().setName(name).setSpec(spec);
    admin.client.command((stub, id) -> stub.createGroup(request.setId(id).build()));
    return admin;
  }

  public String name() {
    return name;
  }

  public Group group() {
    GetGroupRequest request = GetGroupRequest.newBuilder().setName(name).build();
    return client.read(false, stub -> stub.getGroup(request)).getGroup();
  }

  /** Returns the member if it is present. */
  public Optional<Member> member(String id) {
    ListMembersRequest request = ListMembersRequest.newBuilder().setGroup(name).build();
    return client.read(false, stub -> stub.listMembers(request)).getMembersList().stream()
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

  /** Requests a switchover to the member, and returns without waiting for the handover. */
  public void switchoverTo(String member) {
    SwitchoverRequest.Builder request =
        SwitchoverRequest.newBuilder()
            .setGroup(name)
            .setTo(member)
            .setWaitMillis(TIMEOUT.toMillis());
    client.command((stub, id) -> stub.switchover(request.setId(id).build()));
  }

  /** Returns the newest completed handover in the group's history. */
  public Optional<Handover> lastHandover() {
    ListEventsRequest request =
        ListEventsRequest.newBuilder().setGroup(name).setNewestFirst(true).build();
    return client.read(false, stub -> stub.listEvents(request)).getEventsList().stream()
        .filter(Event::hasHandover)
        .map(Event::getHandover)
        .findFirst();
  }

  @Override
  public void close() {
    client.close();
  }
}
