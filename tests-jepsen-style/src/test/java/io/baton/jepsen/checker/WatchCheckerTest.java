package io.baton.jepsen.checker;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.checker.WatchChecker.Seen;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class WatchCheckerTest {
  private final WatchChecker deliveries = new WatchChecker();

  @Test
  void everyEventOnceAndInOrderToEachIsAsItShouldBe() {
    long a = deliveries.delivered("a", 1, event(1));
    a = deliveries.delivered("a", a, event(2));
    deliveries.delivered("b", 2, event(2));

    assertThat(a).isEqualTo(3);
    assertThat(deliveries.drainWrong()).isEmpty();
  }

  @Test
  void historyBeginsWithTheFoundingWhateverItsRevision() {
    long next = deliveries.delivered("a", 1, seen(1_000, ObservedEvent.FOUNDING, "", 0, 1));
    assertThat(next).isEqualTo(1_001);
    assertThat(deliveries.drainWrong()).isEmpty();

    deliveries.delivered("b", 1, event(1_001));
    assertThat(deliveries.drainWrong()).containsExactly("b expected revision 1 but received 1001");
  }

  @Test
  void anEventThatIsMissingIsNoticed() {
    deliveries.delivered("a", 1, event(1));
    deliveries.delivered("a", 2, event(3));

    assertThat(deliveries.drainWrong()).containsExactly("a expected revision 2 but received 3");
  }

  @Test
  void anEventThatComesAgainIsNoticed() {
    deliveries.delivered("a", 1, event(1));
    deliveries.delivered("a", 2, event(1));

    assertThat(deliveries.drainWrong()).hasSize(1);
  }

  @Test
  void differentEventsAtOneRevisionAreNoticed() {
    deliveries.delivered("a", 1, event(1));
    deliveries.delivered("b", 1, seen(1, "other", 0, 1));

    assertThat(deliveries.drainWrong()).hasSize(1);
  }

  @Test
  void aChangeThatWasAcknowledgedAndIsNotInHistoryIsLost() {
    deliveries.acknowledged("g", 1);
    deliveries.acknowledged("g", 2);
    deliveries.acknowledged("g", 9);
    deliveries.delivered("a", 1, event(1));
    deliveries.delivered("a", 2, seen(2, "other", 0, 2));

    assertThat(deliveries.lost(8))
        .containsExactly(
            "the change to g was acknowledged at revision 2 but is missing from the history");
  }

  @Test
  void oneRevisionForTwoChangesIsNoticed() {
    deliveries.acknowledged("g", 7);
    deliveries.acknowledged("h", 7);

    assertThat(deliveries.drainWrong())
        .containsExactly("revision 7 was acknowledged for changes to both g and h");
  }

  @Test
  void anEpochThatIsNotLargerThanAllBeforeIsNoticed() {
    deliveries.delivered("a", 5, seen(5, "g", 5, 1));
    deliveries.delivered("a", 6, seen(6, "h", 6, 1));
    assertThat(deliveries.epochsThatFell()).isEmpty();

    deliveries.delivered("a", 7, seen(7, "g", 6, 1));

    assertThat(deliveries.epochsThatFell()).containsExactly("g was granted epoch 6 after 6");
    assertThat(deliveries.grants()).isEqualTo(3);
  }

  private static Seen event(long revision) {
    return seen(revision, "g", 0, (int) revision);
  }

  private static Seen seen(long revision, String group, long epoch, int fingerprint) {
    String first = revision == 1 ? ObservedEvent.FOUNDING : "GROUP_CHANGED";
    return seen(revision, epoch > 0 ? ObservedEvent.GRANT : first, group, epoch, fingerprint);
  }

  private static Seen seen(long revision, String type, String group, long epoch, int fingerprint) {
    return new Seen(
        new ObservedEvent(revision, type, group, "", 0, epoch, 0, "", Map.of(), List.of(), 0),
        fingerprint);
  }
}
