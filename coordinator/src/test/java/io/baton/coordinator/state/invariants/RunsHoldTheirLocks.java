package io.baton.coordinator.state.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.model.JobState;
import io.baton.coordinator.state.model.LockClaimState;
import java.util.List;

/** Checks that every running job holds its lock, and that the indexes agree with the records. */
final class RunsHoldTheirLocks implements Invariant {
  @Override
  public void check(Step step) {
    ClusterState state = step.after();
    List<JobState> jobs = state.jobs().all().toList();
    for (JobState job : jobs) {
      LockClaimState claim = state.locks().claim(job.last().epoch());
      assertThat(state.group(job.group())).isNotNull();
      assertThat(job.last().isRunning())
          .as("%s", job)
          .isEqualTo(claim != null && claim.phase() == LockClaimState.Phase.HELD);
    }
    assertThat(state.jobs().size()).isEqualTo(jobs.size());
    assertThat(state.jobs().pastDeadline(Long.MAX_VALUE, Integer.MAX_VALUE))
        .containsExactlyInAnyOrderElementsOf(jobs.stream().filter(JobState::awaitsRun).toList());
  }
}
