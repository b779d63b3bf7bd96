package io.baton.jepsen.testbed;

import io.baton.jepsen.machine.Await;
import io.baton.operator.Operator;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Handover;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Presence;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.SwitchoverRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Reads and operates one group through the published admin client. Thread-safe. */
public record TestGroup(Operator operator, String name) {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** Each poll costs the coordinators a Raft round. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /** Returns the group with its spec and its leases. */
  public Group group() {
    return operator.groups().get(name);
  }

  /** Returns the member if it is present. */
  public Optional<Member> member(String id) {
    return operator.groups().members(name).stream()
        .filter(member -> member.getId().equals(id))
        .filter(member -> member.getPresence() == Presence.PRESENCE_PRESENT)
        .findFirst();
  }

  /** Returns whether the member is present and ready. */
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

  /** Requests a switchover to the member, and does not wait for the handover. */
  public void switchoverTo(String member) {
    operator.switchover(
        SwitchoverRequest.newBuilder()
            .setGroup(name)
            .setTo(member)
            .setWaitMillis(TIMEOUT.toMillis())
            .build());
  }

  /** Returns the newest completed handover in the group's history. */
  public Optional<Handover> lastHandover() {
    return operator.history().list(name).stream()
        .filter(Event::hasHandover)
        .map(Event::getHandover)
        .reduce((older, newer) -> newer);
  }

  /** Waits until the group's history has a handover, and returns the newest one. */
  public Handover awaitHandover() throws InterruptedException {
    return Await.value("a handover in " + name, TIMEOUT, POLL_INTERVAL, this::lastHandover);
  }

  /** Waits until the member is active. */
  public void awaitActive(String member) throws InterruptedException {
    await(member + " to be active", () -> actives().contains(member));
  }

  /** Waits until all of these members are ready and one of them is active, and returns that one. */
  public String awaitActiveAmong(List<String> members) throws InterruptedException {
    return Await.value(
        members + " to be ready, and one to be active",
        TIMEOUT,
        POLL_INTERVAL,
        () ->
            members.stream().allMatch(this::isReady)
                ? actives().stream().findFirst()
                : Optional.empty());
  }

  void await(String description, BooleanSupplier condition) throws InterruptedException {
    Await.value(
        description,
        TIMEOUT,
        POLL_INTERVAL,
        () -> Optional.of(true).filter(_ -> condition.getAsBoolean()));
  }
}
