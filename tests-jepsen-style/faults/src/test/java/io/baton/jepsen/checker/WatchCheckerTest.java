package io.baton.jepsen.checker;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.checker.WatchChecker.ReceivedEvent;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class WatchCheckerTest {
  private final WatchChecker checker = new WatchChecker();

  @Test
  void acceptsEventsDeliveredOnceAndInOrderToEachWatcher() {
    long a = checker.delivered("a", 1, event(1));
    a = checker.delivered("a", a, event(2));
    checker.delivered("b", 2, event(2));

    assertThat(a).isEqualTo(3);
    assertThat(checker.drainViolations()).isEmpty();
  }

  @Test
  void acceptsTheBootstrapEventAsTheFirstEventAtAnyRevision() {
    long next = checker.delivered("a", 1, seen(1_000, ObservedEvent.BOOTSTRAP, "", 0, 1));
    assertThat(next).isEqualTo(1_001);
    assertThat(checker.drainViolations()).isEmpty();

    checker.delivered("b", 1, event(1_001));
    assertThat(checker.drainViolations())
        .containsExactly("b expected revision 1 but received 1001");
  }

  @Test
  void detectsAMissingEvent() {
    checker.delivered("a", 1, event(1));
    checker.delivered("a", 2, event(3));

    assertThat(checker.drainViolations()).containsExactly("a expected revision 2 but received 3");
  }

  @Test
  void detectsADuplicateEvent() {
    checker.delivered("a", 1, event(1));
    checker.delivered("a", 2, event(1));

    assertThat(checker.drainViolations()).hasSize(1);
  }

  @Test
  void detectsDifferentEventsAtOneRevision() {
    checker.delivered("a", 1, event(1));
    checker.delivered("b", 1, seen(1, "other", 0, 1));

    assertThat(checker.drainViolations()).hasSize(1);
  }

  @Test
  void reportsAnAcknowledgedChangeThatIsNotInTheHistoryAsLost() {
    checker.acknowledged("g", 1);
    checker.acknowledged("g", 2);
    checker.acknowledged("g", 9);
    checker.delivered("a", 1, event(1));
    checker.delivered("a", 2, seen(2, "other", 0, 2));

    assertThat(checker.findLostChanges(8))
        .containsExactly(
            "the change to g was acknowledged at revision 2 but is missing from the history");
  }

  @Test
  void detectsTwoChangesWithOneRevision() {
    checker.acknowledged("g", 7);
    checker.acknowledged("h", 7);

    assertThat(checker.drainViolations())
        .containsExactly("revision 7 was acknowledged for changes to both g and h");
  }

  @Test
  void detectsAnEpochThatIsNotGreaterThanAllEarlierOnes() {
    checker.delivered("a", 5, seen(5, "g", 5, 1));
    checker.delivered("a", 6, seen(6, "h", 6, 1));
    assertThat(checker.findEpochViolations()).isEmpty();

    checker.delivered("a", 7, seen(7, "g", 6, 1));

    assertThat(checker.findEpochViolations())
        .containsExactly("g: epoch 6 was granted after epoch 6");
    assertThat(checker.grants()).isEqualTo(3);
  }

  private static ReceivedEvent event(long revision) {
    return seen(revision, "g", 0, (int) revision);
  }

  private static ReceivedEvent seen(long revision, String group, long epoch, int fingerprint) {
    String first = revision == 1 ? ObservedEvent.BOOTSTRAP : "GROUP_CHANGED";
    return seen(revision, epoch > 0 ? ObservedEvent.GRANT : first, group, epoch, fingerprint);
  }

  private static ReceivedEvent seen(
      long revision, String type, String group, long epoch, int fingerprint) {
    return new ReceivedEvent(
        new ObservedEvent(revision, type, group, "", 0, epoch, "", Map.of()), fingerprint);
  }
}
