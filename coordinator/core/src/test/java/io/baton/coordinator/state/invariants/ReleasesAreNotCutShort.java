package io.baton.coordinator.state.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.HistoryEvent;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Checks three properties of graceful releases, using only the history. An unhealthy holder never
 * cuts a release short. A released lease is revoked before it ends. After an abort, no automatic
 * move starts until an operator has acted, even if the former holder gets a new epoch.
 */
final class ReleasesAreNotCutShort implements Invariant {
  private static final Set<ChangeCause> AUTOMATIC =
      EnumSet.of(
          ChangeCause.DRAINED,
          ChangeCause.FAILBACK,
          ChangeCause.REBALANCED,
          ChangeCause.SPEC_CHANGED);

  private final Map<Long, ChangeCause> releasing = new HashMap<>();
  private final Set<String> abortedSlots = new HashSet<>();

  @Override
  public void check(Step step) {
    step.result().events().forEach(this::track);
  }

  private void track(HistoryEvent event) {
    String slot = event.group() + "#" + event.slot();
    switch (event.type()) {
      case LEASE_RELEASE_REQUESTED -> {
        releasing.put(event.epoch(), Objects.requireNonNull(event.cause()));
        onMove(slot, event);
      }
      case LEASE_RELEASE_ABORTED -> {
        releasing.remove(event.epoch());
        if (Set.of("deadline", "operator", "not_stopped").contains(event.details().get("reason"))) {
          abortedSlots.add(slot);
        }
      }
      case LEASE_REVOKED -> {
        if (releasing.remove(event.epoch()) != null) {
          assertThat(event.cause()).as("%s", event).isNotEqualTo(ChangeCause.UNHEALTHY);
        }
        onMove(slot, event);
      }
      case LEASE_ENDED ->
          assertThat(releasing.remove(event.epoch()))
              .as("%s", event)
              .isIn(null, ChangeCause.HANDOVER_ABORTED);
      case LEASE_GRANTED -> {
        if (event.cause() != ChangeCause.HANDOVER_ABORTED
            || event.candidates().get(0).rule() != FailoverRule.FORMER_HOLDER) {
          abortedSlots.remove(slot);
        }
      }
      case MEMBER_DRAINED, MEMBER_UNDRAINED, GROUP_CHANGED ->
          abortedSlots.removeIf(each -> each.startsWith(event.group() + "#"));
      case HOST_DRAINED, HOST_UNDRAINED -> abortedSlots.clear();
      default -> {}
    }
  }

  private void onMove(String slot, HistoryEvent event) {
    if (event.cause() == ChangeCause.SWITCHOVER) {
      abortedSlots.remove(slot);
    } else if (AUTOMATIC.contains(event.cause())) {
      assertThat(abortedSlots).as("%s", event).doesNotContain(slot);
    }
  }
}
