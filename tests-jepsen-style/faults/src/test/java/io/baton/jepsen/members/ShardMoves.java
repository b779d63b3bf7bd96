package io.baton.jepsen.members;

import static io.baton.jepsen.members.MemberGroup.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.AgentEvent;
import io.baton.jepsen.cluster.AgentEvent.Kind;
import io.baton.jepsen.cluster.AgentProcess;
import io.baton.testing.Seed;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * The scenarios in which a member leaves a sharded group and returns. Only its slots may move, and
 * no more than its share may move back. The times end when the last of its slots is assigned.
 */
final class ShardMoves {
  private ShardMoves() {}

  static long drain(MemberGroup group) throws InterruptedException {
    AgentProcess member = group.active();
    Map<Integer, String> before = group.owners();
    long drained = System.nanoTime();
    group.testbed.operator().drain(group.name, member.member());
    long served = awaitServedByOthers(group, member, drained);
    Map<Integer, String> without = assertOnlyItsSlotsMoved(group, member, before);

    group.testbed.operator().undrain(group.name, member.member());
    group.awaitSettled();
    assertThat(moved(without, group.owners()))
        .hasSizeLessThanOrEqualTo(before.size() / group.layout.members);
    group.assertGraceful(drained);
    return served - drained;
  }

  static long crash(MemberGroup group) throws InterruptedException {
    // The revision differs from one repetition to the next.
    int index =
        new Random(Seed.get() + group.testbed.operator().status().getRevision())
            .nextInt(group.layout.members);
    AgentProcess member = group.members().get(index);
    Map<Integer, String> before = group.owners();
    long killed = group.kill(member);
    long served = awaitServedByOthers(group, member, killed);
    // Any rebalancing would begin after the cool-down.
    TimeUnit.MILLISECONDS.sleep(GroupLayout.SHARDS_COOL_DOWN_MILLIS);
    group.awaitSettled();
    Map<Integer, String> without = assertOnlyItsSlotsMoved(group, member, before);

    group.recover();
    assertThat(moved(without, group.owners()))
        .hasSizeLessThanOrEqualTo((int) group.layout.share(index) + 1);
    group.assertGraceful(killed);
    return served - killed;
  }

  private static long awaitServedByOthers(MemberGroup group, AgentProcess member, long sinceNanos) {
    List<AgentProcess> others = group.members(other -> other != member);
    await()
        .atMost(TIMEOUT)
        .until(() ->
            others.stream().mapToInt(other -> other.serving().size()).sum()
                == group.layout.spec().getSlots());
    return MemberGroup.events(others, sinceNanos)
        .filter(event -> event.kind() == Kind.ACTIVATING)
        .mapToLong(AgentEvent::nanos)
        .max()
        .orElseThrow();
  }

  private static Map<Integer, String> assertOnlyItsSlotsMoved(
      MemberGroup group, AgentProcess member, Map<Integer, String> before) {
    Map<Integer, String> now = group.owners();
    assertThat(moved(before, now))
        .isEqualTo(
            before.keySet().stream()
                .filter(slot -> before.get(slot).equals(member.member()))
                .toList());
    return now;
  }

  private static List<Integer> moved(Map<Integer, String> before, Map<Integer, String> now) {
    return before.keySet().stream()
        .filter(slot -> !before.get(slot).equals(now.get(slot)))
        .toList();
  }
}
