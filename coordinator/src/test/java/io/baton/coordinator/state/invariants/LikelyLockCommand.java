package io.baton.coordinator.state.invariants;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.LockCommand;
import io.baton.coordinator.state.model.LockClaimState;
import io.baton.coordinator.state.model.Member;
import java.util.List;

/**
 * Generates a random lock command: either an acquire by the member, or a command that ends an
 * existing claim.
 */
final class LikelyLockCommand {
  private LikelyLockCommand() {}

  static Command draw(ClusterState state, Dice dice, Member member) {
    List<LockClaimState> claims = List.copyOf(state.locks().claims());
    if (claims.isEmpty() || !dice.oneIn(3)) {
      return new LockCommand.Acquire(
          member.session(),
          member.group(),
          dice.about(member.joinRevision()),
          1 + dice.below(4),
          dice.of("Job", "Job", "a/b"),
          dice.of(1, 1, 2, Integer.MAX_VALUE),
          dice.of(0L, 0L, 900L),
          !dice.oneIn(4));
    }
    LockClaimState claim = dice.of(claims);
    return claim.session() == 0
        ? new LockCommand.Rested(dice.about(claim.epoch()))
        : new LockCommand.Release(
            claim.session(), claim.group(), dice.about(claim.number()), dice.of(0L, 0L, 900L));
  }
}
