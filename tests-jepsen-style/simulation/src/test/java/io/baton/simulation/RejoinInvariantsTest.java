package io.baton.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.simulation.invariant.CommittedEntriesSurvive;
import org.junit.jupiter.api.Test;

final class RejoinInvariantsTest {
  @Test
  void aWipedCoordinatorRejoinsAndItsOldDiskIsRejected() {
    Scripts.runUntil(
        Scenario.REJOIN,
        "5s wipe-disk n1 for 1s; 25s old-disk n1 for 1s",
        CoverageCase.EXITED_AS_REPLACED);
  }

  @Test
  void onlyALeaderOfAPastTermMayLackACommittedEntry() {
    CommittedEntriesSurvive invariant = new CommittedEntriesSurvive();
    invariant.onCommit(7, 3);

    invariant.onElected("dir-1", 2, (index, term) -> false);
    invariant.onElected("dir-2", 4, (index, term) -> index == 7 && term == 3);
    assertThat(invariant.violation()).isNull();

    invariant.onElected("dir-3", 5, (index, term) -> index < 7);
    assertThat(invariant.violation()).contains("dir-3", "entry 7");
  }
}
