package io.baton.coordinator.state.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.spec.ReplayRule;
import java.util.List;

/** Checks that a member whose work hangs gets no lease, and that no handover waits for it. */
final class NothingWaitsForHungWork implements Invariant {
  @Override
  public void check(Step step) {
    if (!step.after().cluster().has(ReplayRule.HUNG_MEMBERS)) {
      return;
    }
    for (Group group : step.after().groups().values()) {
      for (Lease lease : group.leases().toList()) {
        Member holder = group.holder(lease);
        if (holder != null && holder.reportsHang()) {
          assertThat(lease.pendingRelease()).as("the release of %s", lease).isNull();
          assertThat(isGrantedAfterItsReport(step, lease)).as("the grant of %s", lease).isFalse();
        }
      }
    }
  }

  private static boolean isGrantedAfterItsReport(Step step, Lease lease) {
    List<HistoryEvent> events = step.result().events();
    return events.stream().anyMatch(event -> event.revision() == lease.epoch())
        && events.stream()
            .filter(event -> event.revision() > lease.epoch())
            .noneMatch(event -> event.type() == HistoryEvent.Type.READINESS_CHANGED);
  }
}
