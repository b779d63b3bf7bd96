package io.baton.agent.internal.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.ActiveMember;
import io.baton.agent.Readiness;
import io.baton.agent.watch.GroupMember;
import io.baton.agent.watch.GroupSnapshot;
import io.baton.agent.watch.GroupUpdate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A subscriber that applies the changes of its updates has the same group as their snapshots. */
final class UpdateFeedTest {
  private final TreeMap<String, GroupMember> members = new TreeMap<>();
  private final TreeMap<Integer, ActiveMember> actives = new TreeMap<>();
  private final Map<String, Long> joinRevisions = new HashMap<>();
  private final List<GroupUpdate> received = new ArrayList<>();
  private Runnable latestDelivery = () -> {};
  private boolean throwing;
  private long revision;

  private final UpdateFeed feed =
      new UpdateFeed(
          "g",
          update -> {
            if (throwing) {
              throw new IllegalStateException("the subscriber failed");
            }
            received.add(update);
          },
          delivery -> latestDelivery = delivery);

  @Test
  void aRestartBetweenTwoDeliveriesIsALeaveAndAJoin() {
    join("a");
    deliver();
    leave("a");
    join("a");

    GroupUpdate update = deliver();

    assertThat(update.left()).extracting(GroupMember::id).containsExactly("a");
    assertThat(update.joined()).extracting(GroupMember::id).containsExactly("a");
    assertThat(update.updated()).isEmpty();
    assertThat(update.joinRevisionOf("a")).hasValue(3);
    assertThat(update.joinRevisionOf("b")).isEmpty();
  }

  @Test
  void theChangesOfACallThatThrewAreRepeated() {
    join("a");
    throwing = true;
    assertThatThrownBy(this::deliver).hasMessage("the subscriber failed");
    throwing = false;
    join("b");

    assertThat(deliver().joined()).extracting(GroupMember::id).containsExactly("a", "b");
  }

  @Test
  void theChangesAddUpToTheSnapshotWhicheverViewsAreSkipped() {
    SplittableRandom random = new SplittableRandom(1);
    Map<String, GroupMember> knownMembers = new HashMap<>();
    Map<Integer, ActiveMember> knownHolders = new HashMap<>();
    for (int step = 0; step < 2_000; step++) {
      change(random);
      if (random.nextInt(4) > 0) {
        continue;
      }
      GroupUpdate update = deliver();
      update.left().forEach(each -> assertThat(knownMembers.remove(each.id())).isEqualTo(each));
      update.joined().forEach(each -> assertThat(knownMembers.put(each.id(), each)).isNull());
      update
          .updated()
          .forEach(
              each -> assertThat(knownMembers.put(each.id(), each)).isNotNull().isNotEqualTo(each));
      for (int slot : update.changedSlots()) {
        assertThat(knownHolders.remove(slot)).isNotEqualTo(actives.get(slot));
        knownHolders.compute(slot, (same, none) -> update.snapshot().actives().get(slot));
      }
      assertThat(knownMembers).isEqualTo(members);
      assertThat(knownHolders).isEqualTo(actives);
    }
  }

  private void change(SplittableRandom random) {
    String id = "m" + random.nextInt(5);
    int slot = random.nextInt(3);
    switch (members.containsKey(id) ? random.nextInt(4) : -1) {
      case -1 -> join(id);
      case 0 -> leave(id);
      case 1 ->
          members.put(id, member(id, random.nextBoolean() ? Readiness.READY : Readiness.SYNCING));
      case 2 -> actives.put(slot, new ActiveMember(slot, revision, id, "", Map.of(), true));
      default -> actives.remove(slot);
    }
    offer();
  }

  private void join(String id) {
    members.put(id, member(id, Readiness.READY));
    joinRevisions.put(id, revision + 1);
    offer();
  }

  private void leave(String id) {
    members.remove(id);
    joinRevisions.remove(id);
    offer();
  }

  private static GroupMember member(String id, Readiness readiness) {
    return new GroupMember(id, id + ":80", Map.of(), readiness, "", false, "", "");
  }

  private void offer() {
    GroupSnapshot snapshot = new GroupSnapshot("g", ++revision, true, 3, actives, members);
    feed.offer(snapshot, Map.copyOf(joinRevisions));
  }

  private GroupUpdate deliver() {
    latestDelivery.run();
    return received.get(received.size() - 1);
  }
}
