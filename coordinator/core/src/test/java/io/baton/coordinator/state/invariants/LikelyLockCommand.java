package io.baton.coordinator.state.invariants;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.coordinator.state.lock.Persistence;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.spec.FeatureLevel;
import java.util.List;
import java.util.Objects;

/**
 * Generates a random lock command: either an acquire by the member, or a command that ends or
 * extends an existing claim.
 */
final class LikelyLockCommand {
  private LikelyLockCommand() {}

  static Command draw(ClusterState state, SeededRandom dice, Member member) {
    List<LockClaimState> claims = List.copyOf(state.locks().claims());
    List<LockClaimState> lasting = claims.stream().filter(c -> c.persistence() != null).toList();
    if (!lasting.isEmpty() && !dice.oneIn(4)) {
      return aboutPersistent(state, dice, member, dice.pick(lasting));
    }
    if (claims.isEmpty() || !dice.oneIn(3)) {
      boolean persistent = state.cluster().featureLevel() >= FeatureLevel.SEVENTH && dice.oneIn(2);
      return new LockCommand.Acquire(
          member.session(),
          member.group(),
          dice.maybeOffByOne(member.joinRevision()),
          1 + dice.below(4),
          dice.pick("Job", "Job", "a/b"),
          dice.pick(1, 1, 2, Integer.MAX_VALUE),
          dice.pick(0L, 0L, 900L),
          !persistent && !dice.oneIn(4),
          persistent ? 60_000 : 0);
    }
    LockClaimState claim = dice.pick(claims);
    return claim.session() == 0
        ? new LockCommand.Rested(dice.maybeOffByOne(claim.epoch()))
        : new LockCommand.Release(
            claim.session(),
            claim.group(),
            dice.maybeOffByOne(claim.number()),
            dice.pick(0L, 0L, 900L));
  }

  private static Command aboutPersistent(
      ClusterState state, SeededRandom dice, Member member, LockClaimState claim) {
    Persistence persistence = Objects.requireNonNull(claim.persistence());
    long extension = dice.maybeOffByOne(persistence.extension());
    if (dice.oneIn(3)) {
      return dice.<Command>pick(
          new LockCommand.ExtendLock(
              member.session(), claim.group(), claim.number(), extension + 1, 60_000, 900),
          new LockCommand.Release(member.session(), claim.group(), claim.number(), 0));
    }
    Session holder = state.session(claim.session());
    if (holder == null) {
      return new LockCommand.ExpireOrphan(claim.epoch(), extension);
    }
    long specRevision = state.requireGroup(claim.group()).info().specRevision();
    return new LeaderCommand.Expire(
        holder.id(), claim.group(), holder.renewalNumber(), specRevision, 0);
  }
}
