package io.baton.coordinator.state.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.GracefulRelease;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.spec.ReplayRule;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks that a release is requested only for a started lease whose agent handles such requests,
 * that a release has a deadline if and only if it is not voluntary, and that neither is stored
 * below feature level 3.
 */
final class ReleasesAreWellFormed implements Invariant {
  @Override
  public void check(Step step) {
    ClusterState state = step.after();
    Set<Entity.Key> deadlines = new TreeSet<>();
    for (Group group : state.groups().values()) {
      for (Lease lease : group.leases().toList()) {
        GracefulRelease release = lease.pendingRelease();
        if (release != null && release.isRequest()) {
          assertThat(lease.started()).isTrue();
          assertThat(lease.isPinned()).isFalse();
          assertThat(Objects.requireNonNull(group.holder(lease)).handlesReleaseRequests()).isTrue();
        }
        if (release != null
            && !GracefulRelease.isVoluntary(release.cause())
            && !release.isStalled()) {
          deadlines.add(PendingDelay.keyOf(lease.group(), PendingDelay.Kind.RELEASE, lease.slot()));
        }
      }
    }
    assertThat(
            state.pendingDelays().stream()
                .filter(delay -> delay.kind() == PendingDelay.Kind.RELEASE)
                .map(PendingDelay::key))
        .containsExactlyElementsOf(deadlines);
    state.pendingDelays().forEach(delay -> check(delay, state));
    if (!state.cluster().has(ReplayRule.GRACEFUL_RELEASES)) {
      assertThat(state.groups().values().stream().flatMap(Group::leases))
          .noneMatch(lease -> lease.release() != null || lease.withdrawn() || lease.isPinned());
      assertThat(step.result().events()).noneMatch(event -> event.details().containsKey("stop"));
    }
  }

  private static void check(PendingDelay delay, ClusterState state) {
    if (delay.kind() == PendingDelay.Kind.RELEASE) {
      assertThat(delay.millis())
          .isEqualTo(
              Objects.requireNonNull(state.group(delay.group())).info().spec().demoteMillis());
    } else if (delay.kind() == PendingDelay.Kind.RECOVERY) {
      Lease lease = Objects.requireNonNull(state.group(delay.group())).lease((int) delay.number());
      assertThat(Objects.requireNonNull(lease).isLeaving()).isFalse();
    }
  }
}
