package io.baton.jepsen.members;

import static io.baton.jepsen.members.MemberGroup.TIMEOUT;
import static io.baton.jepsen.members.MemberGroup.assertRolesUnchanged;
import static io.baton.jepsen.members.MemberGroup.awaitEvent;

import io.baton.jepsen.cluster.AgentEvent.Kind;
import io.baton.jepsen.cluster.AgentProcess;
import io.baton.operator.Operator;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.SwitchoverRequest;
import java.util.List;

/**
 * The scenarios in which a live holder gives up its lease. The successor must start after the
 * holder has stopped, and no other member may change its role. The times end with the successor's
 * {@code onActive}, and exclude the holder's {@code onPassive}.
 */
final class Handovers {
  /** The nanoseconds from each command to the member's callback. */
  record DrainTimes(long drain, long undrain) {}

  private Handovers() {}

  static long switchover(MemberGroup group) throws InterruptedException {
    AgentProcess to = group.standbys().get(0);
    SwitchoverRequest request =
        SwitchoverRequest.newBuilder()
            .setGroup(group.name)
            .setSlot(group.active().active().orElseThrow().slot())
            .setTo(to.member())
            .build();
    return handOver(group, List.of(to), () -> group.testbed.operator().switchover(request));
  }

  static long drainMember(MemberGroup group) throws InterruptedException {
    Operator operator = group.testbed.operator();
    String member = group.active().member();
    long nanos = handOver(group, group.standbys(), () -> operator.drain(group.name, member));
    operator.undrain(group.name, member);
    return nanos;
  }

  static long drainHost(MemberGroup group) throws InterruptedException {
    Operator operator = group.testbed.operator();
    DrainRequest host =
        DrainRequest.newBuilder().setHost(group.hostOf(group.active().member())).build();
    long nanos = handOver(group, group.standbys(), () -> operator.drain(host));
    operator.undrain(host);
    return nanos;
  }

  /** Measures from the failure that reaches the threshold; the time before that is a setting. */
  static long failCheck(MemberGroup group) throws InterruptedException {
    AgentProcess victim = group.active();
    long start = System.nanoTime();
    long nanos = handOver(group, group.standbys(), () -> victim.send("ill"));
    victim.send("well");
    return nanos - (awaitEvent(List.of(victim), Kind.ILL, start).nanos() - start);
  }

  static long stallLoop(MemberGroup group) throws InterruptedException {
    AgentProcess victim = group.active();
    long nanos = handOver(group, group.standbys(), () -> victim.send("hang"));
    victim.send("well");
    return nanos;
  }

  private static long handOver(MemberGroup group, List<AgentProcess> to, Runnable cause)
      throws InterruptedException {
    List<AgentProcess> from = List.of(group.active());
    long start = System.nanoTime();
    cause.run();

    long activated = awaitEvent(to, Kind.ACTIVATING, start).nanos();
    long stopping = awaitEvent(from, Kind.PASSIVATING, start).nanos();
    long stopped = awaitEvent(from, Kind.PASSIVE, start).nanos();
    group.assertGraceful(start);
    assertRolesUnchanged(group.members(one -> !from.contains(one) && !to.contains(one)), start);
    return activated - start - (stopped - stopping);
  }

  /** Drains a member of an all-active group, which has no successor, and brings it back. */
  static DrainTimes drainAndUndrain(MemberGroup group) throws InterruptedException {
    AgentProcess member = group.active();
    long drained = System.nanoTime();
    group.testbed.operator().drain(group.name, member.member()).await(TIMEOUT);
    long stopping = awaitEvent(List.of(member), Kind.PASSIVATING, drained).nanos();

    long undrained = System.nanoTime();
    group.testbed.operator().undrain(group.name, member.member());
    long activated = awaitEvent(List.of(member), Kind.ACTIVATING, undrained).nanos();

    assertRolesUnchanged(group.members(other -> other != member), drained);
    return new DrainTimes(stopping - drained, activated - undrained);
  }
}
