package io.baton.run.postgres.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.run.postgres.decision.Leftover.Kind;
import io.baton.run.postgres.decision.Leftover.Step;
import io.baton.run.postgres.decision.SlotState.Use;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LeftoverTest {
  private static final List<String> LOCAL = List.of("a", "backup");
  private static final SlotState UNUSED = new SlotState("s", false, Use.UNUSED, 1, 0, 0, 0);
  private static final SlotState IN_USE = new SlotState("s", false, Use.STREAMING, 1, 0, 0, 0);

  @Test
  void aStandbysOwnSlotsAreLeftoversOnlyIfPatroniHasManagedThem() {
    assertThat(Leftover.of("b", LOCAL, "")).hasToString("[USED b]");
    assertThat(Leftover.of("", LOCAL, "{}")).isEmpty();
    assertThat(Leftover.of("b", LOCAL, "{\"slots\": {\"backup\": {}}}"))
        .hasToString("[USED b, OF_MEMBER a, OF_PROGRAM backup]");
    assertThat(Leftover.of("b", LOCAL, "{\"ignore_slots\": [{\"type\": \"physical\"}]}"))
        .hasToString("[USED b, OF_PROGRAM a, OF_PROGRAM backup]");
  }

  @Test
  void theUsedSlotIsDroppedUnlessAnotherProgramHasIt() {
    Leftover used = new Leftover(Kind.USED, "s");

    assertThat(used.next(null, UNUSED, false, false)).isEqualTo(Step.DROP_ON_PRIMARY);
    assertThat(used.next(null, IN_USE, false, true)).isEqualTo(Step.FORGET);
  }

  @Test
  void aMembersSlotIsDroppedOnceNoStandbyHasReturnedToIt() {
    Leftover member = new Leftover(Kind.OF_MEMBER, "s");

    assertThat(member.next(UNUSED, null, false, false)).isEqualTo(Step.WAIT);
    assertThat(member.next(UNUSED, null, false, true)).isEqualTo(Step.DROP_HERE);
    assertThat(member.next(IN_USE, null, false, true)).isEqualTo(Step.FORGET);
    assertThat(member.next(UNUSED, UNUSED, false, true)).isEqualTo(Step.SHARE);
  }

  @Test
  void anotherProgramsSlotIsNeverDropped() {
    Leftover other = new Leftover(Kind.OF_PROGRAM, "s");

    assertThat(other.next(UNUSED, null, false, true)).isEqualTo(Step.FORGET);
    assertThat(other.next(UNUSED, UNUSED, true, true)).isEqualTo(Step.FORGET);
    assertThat(other.next(UNUSED, UNUSED, false, true)).isEqualTo(Step.SHARE);
  }
}
