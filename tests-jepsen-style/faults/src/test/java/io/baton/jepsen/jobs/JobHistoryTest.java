package io.baton.jepsen.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.jobs.JobHistory.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class JobHistoryTest {
  private static final DueTime FIRST = new DueTime("job", 1_000);
  private static final DueTime SECOND = new DueTime("job", 2_000);
  private static final List<DueTime> BOTH = List.of(FIRST, SECOND);
  private static final Map<DueTime, Integer> ONCE = Map.of(FIRST, 1, SECOND, 1);
  private static final Map<DueTime, Integer> TWICE = Map.of(FIRST, 2, SECOND, 1);

  @Test
  void aSecondStartIsAllowedOnlyWithRetry() {
    JobHistory history = new JobHistory(TWICE, ONCE, Set.of());
    assertThat(history.violations(JobKind.SPRING, BOTH)).containsExactly(FIRST + " started twice");
    assertThat(history.violations(JobKind.SPRING_RETRY, BOTH)).isEmpty();
  }

  @Test
  void aRetryMustNotCommitAgain() {
    assertThat(new JobHistory(TWICE, TWICE, Set.of()).violations(JobKind.SPRING_RETRY, BOTH))
        .containsExactly(FIRST + " committed twice");
  }

  @Test
  void anUnfinishedRunMustBeReportedEvenIfALaterOneCommitted() {
    Map<DueTime, Integer> commits = Map.of(SECOND, 1);
    assertThat(new JobHistory(ONCE, commits, Set.of()).violations(JobKind.SPRING, BOTH))
        .containsExactly(FIRST + " was neither completed nor reported");
    assertThat(new JobHistory(ONCE, commits, Set.of(FIRST)).violations(JobKind.SPRING, BOTH))
        .isEmpty();
  }

  @Test
  void onlyALaterStartOfTheSameJobSupersedes() {
    JobHistory history = new JobHistory(Map.of(SECOND, 1), Map.of(), Set.of());
    assertThat(history.outcome(FIRST)).isEqualTo(Outcome.SUPERSEDED);
    assertThat(history.outcome(new DueTime("job", 3_000))).isEqualTo(Outcome.SKIPPED);
    assertThat(history.outcome(new DueTime("other", 1_000))).isEqualTo(Outcome.SKIPPED);
  }
}
