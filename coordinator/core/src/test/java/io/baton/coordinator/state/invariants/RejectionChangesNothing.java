package io.baton.coordinator.state.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.model.SessionInfo;

/**
 * Checks that a round in which every command was rejected has no events and leaves the state
 * unchanged, unless one of its renewals reported progress, or a grant may have waited for it.
 */
final class RejectionChangesNothing implements Invariant {
  @Override
  public void check(Step step) {
    boolean progress = step.round().renewals().stream().anyMatch(r -> !r.progress().isEmpty());
    boolean awaited =
        !step.round().renewals().isEmpty()
            && step.before().stream()
                .anyMatch(
                    each -> each instanceof PeerAgreement agreement && agreement.expiry() != null);
    if (!progress
        && !awaited
        && step.result().outcomes().stream().allMatch(Outcome.Rejected.class::isInstance)) {
      assertThat(step.result().events()).isEmpty();
      assertThat(step.result().touched()).isEmpty();
      assertThat(step.result().orders()).isEmpty();
      assertThat(step.result().views()).isEmpty();
      assertThat(ComparableEntities.withoutRenewalNumbers(step.after().entities().toList()))
          .containsExactlyElementsOf(ComparableEntities.withoutRenewalNumbers(step.before()));
      if (step.round().renewals().isEmpty()) {
        assertThat(step.after().entities().filter(SessionInfo.class::isInstance))
            .containsExactlyElementsOf(
                step.before().stream().filter(SessionInfo.class::isInstance).toList());
      }
    }
  }
}
