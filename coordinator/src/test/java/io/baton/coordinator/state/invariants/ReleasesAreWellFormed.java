package io.baton.coordinator.state.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.GracefulRelease;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.PendingDelay;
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
          assertThat(lease.pinned()).isFalse();
          assertThat(Objects.requireNonNull(group.holder(lease)).handlesReleaseRequests()).isTrue();
        }
        if (release != null && !GracefulRelease.isVoluntary(release.cause())) {
          deadlines.add(PendingDelay.keyOf(lease.group(), PendingDelay.Kind.RELEASE, lease.slot()));
        }
      }
    }
    assertThat(
            state.waits().stream()
                .filter(wait -> wait.kind() == PendingDelay.Kind.RELEASE)
                .map(PendingDelay::key))
        .containsExactlyElementsOf(deadlines);
    state.waits().forEach(wait -> check(wait, state));
    if (!state.cluster().hasReleases()) {
      assertThat(state.groups().values().stream().flatMap(Group::leases))
          .noneMatch(lease -> lease.release() != null || lease.withdrawn() || lease.pinned());
      assertThat(step.result().events()).noneMatch(event -> event.details().containsKey("stop"));
    }
  }

  private static void check(PendingDelay wait, ClusterState state) {
    if (wait.kind() == PendingDelay.Kind.RELEASE) {
      assertThat(wait.millis())
          .isEqualTo(
              Objects.requireNonNull(state.group(wait.group())).info().spec().demoteMillis());
    } else if (wait.kind() == PendingDelay.Kind.RECOVERY) {
      Lease lease = Objects.requireNonNull(state.group(wait.group())).lease((int) wait.number());
      assertThat(Objects.requireNonNull(lease).leaving()).isFalse();
    }
  }
}
