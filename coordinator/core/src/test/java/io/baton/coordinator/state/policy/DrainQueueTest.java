package io.baton.coordinator.state.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares the queue, which is updated step by step, with the definition of a turn. */
final class DrainQueueTest {
  private static final List<String> GROUPS = IntStream.range(0, 7).mapToObj(i -> "g" + i).toList();

  private record Entry(boolean waiting, boolean moving, DrainQueue.Attempt attempt, String host) {}

  private final Map<String, Entry> entries = new HashMap<>();
  private final DrainQueue queue = new DrainQueue();

  @Test
  void aGroupIsBlockedIfAsManyOthersAsTheLimitTakeATurn() {
    Random random = new Random(1);
    for (int step = 0; step < 5_000; step++) {
      for (int changes = random.nextInt(3); changes >= 0; changes--) {
        change(GROUPS.get(random.nextInt(GROUPS.size())), random);
      }
      int limit = 1 + random.nextInt(4);
      TreeSet<String> inTurn = new TreeSet<>();
      for (String group : GROUPS) {
        List<String> others =
            GROUPS.stream().filter(other -> !other.equals(group) && takesTurn(other)).toList();
        assertThat(queue.blocker(group, limit))
            .isEqualTo(others.size() < limit ? null : others.get(0));
        if (others.size() < limit && entries.containsKey(group) && entries.get(group).waiting) {
          inTurn.add(group);
        }
      }
      assertThat(queue.nextInTurn("", limit)).isEqualTo(inTurn.higher(""));
      assertThat(queue.nextInTurn("g3", limit)).isEqualTo(inTurn.higher("g3"));
    }
  }

  private void change(String group, Random random) {
    DrainQueue.Attempt attempt = List.of(DrainQueue.Attempt.values()).get(random.nextInt(3));
    Entry entry =
        new Entry(random.nextBoolean(), random.nextInt(4) == 0, attempt, "h" + random.nextInt(2));
    entries.put(group, entry);
    queue.remove(group);
    queue.addAttempt(group, entry.host, attempt);
    if (entry.waiting) {
      queue.addWaiting(group);
    }
    if (entry.moving) {
      queue.addMoving(group);
    }
  }

  private boolean takesTurn(String group) {
    Entry own = entries.get(group);
    return own != null
        && (own.moving
            || (own.attempt == DrainQueue.Attempt.SETTLING
                && entries.values().stream()
                    .noneMatch(other ->
                        other.attempt == DrainQueue.Attempt.SUCCEEDED
                            && other.host.equals(own.host))));
  }
}
