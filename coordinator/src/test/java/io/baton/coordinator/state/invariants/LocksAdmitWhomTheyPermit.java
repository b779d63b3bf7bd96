package io.baton.coordinator.state.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.Claim;
import io.baton.coordinator.state.ClaimRef;
import io.baton.coordinator.state.ClusterState;
import java.util.List;

/**
 * No lock has more holders than one of them permits, nobody waits who could have it, and each claim
 * is of a group and a session that exist.
 */
final class LocksAdmitWhomTheyPermit implements Invariant {
  @Override
  public void check(Step step) {
    ClusterState state = step.after();
    for (Claim claim : state.locks().claims()) {
      assertThat(state.group(claim.group())).isNotNull();
      assertThat(state.claim(new ClaimRef(claim.session(), claim.group(), claim.number())))
          .isEqualTo(claim.phase() == Claim.Phase.RESTING ? null : claim);
      check(List.copyOf(state.locks().queue(claim.group(), claim.name())));
    }
  }

  private static void check(List<Claim> queue) {
    int permits = Integer.MAX_VALUE;
    for (int i = 0; i < queue.size(); i++) {
      permits = Math.min(permits, queue.get(i).permits());
      assertThat(queue.get(i).phase() == Claim.Phase.WAITING)
          .as("%s", queue)
          .isEqualTo(i >= permits);
    }
  }
}
