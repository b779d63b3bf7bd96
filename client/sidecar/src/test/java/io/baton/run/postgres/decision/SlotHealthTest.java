package io.baton.run.postgres.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.run.postgres.decision.SlotHealth.Limits;
import io.baton.run.postgres.decision.SlotState.Use;
import io.baton.run.postgres.decision.SubscriptionHealth.Sample;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SlotHealthTest {
  private static final long GB = 1L << 30;
  private static final long HOUR = 3_600_000;
  private static final Limits LIMITS = new Limits(-1, 8 * GB, 100 * GB, 16 << 20, 200_000_000);

  private final SlotHealth health = new SlotHealth();
  private final SubscriptionHealth subscriptions = new SubscriptionHealth();

  private static SlotState slot(String name, Use use, long position, long retainedBytes) {
    return new SlotState(name, false, use, position, retainedBytes, 0, 0);
  }

  private String warning(SlotState slot, long millis) {
    return String.join("; ", health.warnings(List.of(slot), LIMITS, millis));
  }

  private String warning(long worker, long applied, long seconds) {
    Sample sample = new Sample("orders", false, worker, applied, 0);
    return String.join("; ", subscriptions.warnings(List.of(sample), seconds * 1_000));
  }

  @Test
  void onlyTheRecipesOwnSlotsAreLimited() {
    assertThat(LIMITS.isExceededBy(slot("baton_b", Use.UNUSED, 1, 9 * GB))).isTrue();
    assertThat(LIMITS.isExceededBy(slot("baton_b", Use.UNUSED, 1, 8 * GB))).isFalse();
    assertThat(LIMITS.isExceededBy(slot("backup", Use.UNUSED, 1, 900 * GB))).isFalse();
    assertThat(warning(slot("baton_b", Use.UNUSED, 1, 7 * GB), 0))
        .contains("will soon be removed", "raise baton.max_member_wal");
  }

  @Test
  void aConnectedMemberKeepsItsSlotWhileThereIsRoom() {
    assertThat(LIMITS.isExceededBy(slot("baton_b", Use.CONNECTED, 1, 9 * GB))).isFalse();
    assertThat(LIMITS.isExceededBy(slot("baton_b", Use.CONNECTED, 1, 101 * GB))).isTrue();
  }

  @Test
  void theUsersLimitReplacesTheRecipes() {
    Limits limits = new Limits(20 * GB, 8 * GB, 100 * GB, 16 << 20, 200_000_000);

    assertThat(limits.isExceededBy(slot("baton_b", Use.UNUSED, 1, 9 * GB))).isFalse();
    assertThat(health.warnings(List.of(slot("backup", Use.UNUSED, 1, 16 * GB)), limits, 0))
        .singleElement()
        .asString()
        .contains("raise max_slot_wal_keep_size");
  }

  @Test
  void aNightlyBackupIsNoProblemUntilItMissesANight() {
    for (int hour = 0; hour < 75; hour++) {
      assertThat(warning(slot("s", Use.UNUSED, hour / 25, 20 * GB), hour * HOUR)).isEmpty();
    }
    assertThat(warning(slot("s", Use.UNUSED, 2, 20 * GB), 76 * HOUR)).contains("not advanced");
  }

  @Test
  void theTimeWithoutWritesDoesNotCount() {
    assertThat(warning(slot("s", Use.STREAMING, 1, 1_000), 0)).isEmpty();
    assertThat(warning(slot("s", Use.STREAMING, 1, GB), 100 * HOUR)).isEmpty();
  }

  @Test
  void aSlotThatIsLostOrFillsTheDiskIsNamedAtOnce() {
    assertThat(warning(slot("s", Use.LOST, 0, 0), 0)).contains("the slot s is lost");
    assertThat(warning(slot("s", Use.UNUSED, 1, 101 * GB), 0)).contains("than the disk has free");
  }

  @Test
  void anXminIsAProblemSoonerWithoutAConsumer() {
    SlotState used = new SlotState("s", false, Use.STREAMING, 1, 0, 700, 5);
    SlotState unused = new SlotState("s", false, Use.UNUSED, 1, 0, 700, 5);

    assertThat(warning(used, 0) + warning(used, 5 * HOUR) + warning(unused, 6 * HOUR)).isEmpty();
    assertThat(warning(unused, 6 * HOUR + 90_000)).contains("VACUUM", "drop the slot");
    assertThat(warning(new SlotState("l", true, Use.STREAMING, 1, 0, 0, 200_000_001), 0))
        .contains("VACUUM");
  }

  @Test
  void aSubscriptionThatRestartsWithoutProgressIsAProblemUntilItAdvances() {
    assertThat(warning(1, 7, 0) + warning(2, 7, 65) + warning(3, 7, 130)).isEmpty();
    assertThat(warning(4, 7, 195)).contains("the subscription orders keeps failing");
    assertThat(warning(4, 7, 200)).isNotEmpty();
    assertThat(warning(4, 8, 205)).isEmpty();
  }

  @Test
  void anIdleSubscriptionMayRestartNowAndThen() {
    assertThat(warning(0, 7, 0) + warning(1, 7, 5) + warning(1, 7, 100) + warning(2, 7, 105))
        .isEmpty();
  }
}
