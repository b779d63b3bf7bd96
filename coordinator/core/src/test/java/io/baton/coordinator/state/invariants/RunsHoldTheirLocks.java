package io.baton.coordinator.state.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.job.JobCommand;
import io.baton.coordinator.state.job.JobState;
import io.baton.coordinator.state.job.JobSupervision;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.spec.FeatureLevel;
import java.util.List;

/** Checks that every running job holds its lock, and that the indexes agree with the records. */
final class RunsHoldTheirLocks implements Invariant {
  @Override
  public void check(Step step) {
    ClusterState state = step.after();
    List<JobState> jobs = state.jobs().all().toList();
    for (JobState job : jobs) {
      LockClaimState claim = state.locks().claim(job.current().epoch());
      assertThat(state.group(job.group())).isNotNull();
      assertThat(job.last().isRunning() && job.isRunningRequest()).as("%s", job).isFalse();
      assertThat(job.current().isRunning())
          .as("%s", job)
          .isEqualTo(claim != null && claim.phase() == LockClaimState.Phase.HELD);
    }
    assertThat(state.jobs().size()).isEqualTo(jobs.size());
    assertThat(state.jobs().pastDeadline(Long.MAX_VALUE, Integer.MAX_VALUE))
        .containsExactlyInAnyOrderElementsOf(jobs.stream().filter(JobState::awaitsRun).toList());
    if (state.cluster().featureLevel() >= FeatureLevel.FOURTH) {
      // A job that is listed in vain would have the leader propose its review forever.
      assertThat(state.jobs().toReview(step.round().atMillis(), Integer.MAX_VALUE))
          .containsExactlyInAnyOrderElementsOf(
              jobs.stream()
                  .filter(job ->
                      StateMachine.rejectionOf(
                              state, new JobCommand.ReviewJob(job.group(), job.name()))
                          == null)
                  .toList());
    } else {
      assertThat(jobs).allMatch(job -> job.supervision().equals(JobSupervision.NONE));
    }
  }
}
