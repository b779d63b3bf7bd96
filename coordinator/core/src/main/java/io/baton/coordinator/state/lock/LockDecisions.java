package io.baton.coordinator.state.lock;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.StateRestorer;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Outcome.Code;
import io.baton.coordinator.state.decision.AgentDecisions;
import io.baton.coordinator.state.decision.Decision;
import io.baton.coordinator.state.decision.GroupDecisions;
import io.baton.coordinator.state.lock.LockClaimState.Phase;
import io.baton.coordinator.state.model.FailoverRule;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.policy.MemberRules;
import io.baton.coordinator.state.spec.ReplayRule;
import io.baton.coordinator.state.spec.StateLimits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides {@link LockCommand}s. Reads the state but does not change it.
 *
 * <p>A lock is granted in request order: to the first claim, and to as many of the following claims
 * as possible. Each claim has a number of <em>permits</em>, which is the maximum number of
 * concurrent holders that it allows, and no holder's limit may be exceeded. A lock has no deadline
 * of its own. It is held under its member's deadline, and is ended by the same expiry commands as a
 * lease, unless its claim is persistent; see {@link LostClaims}.
 */
public final class LockDecisions {
  private final ClusterState state;

  public LockDecisions(ClusterState state) {
    this.state = state;
  }

  public Decision decide(LockCommand command) {
    return switch (command) {
      case LockCommand.Acquire c -> acquire(c);
      case LockCommand.Release c -> release(c);
      case LockCommand.ExtendLock c -> extend(c);
      case LockCommand.ExpireOrphan c -> expireOrphan(c);
      case LockCommand.Rested c -> minHoldElapsed(c);
      case LockCommand.RevokeLock c -> revoke(c);
      case LockCommand.FreeLock c -> free(c);
    };
  }

  private Decision acquire(LockCommand.Acquire command) {
    Outcome.Rejected invalid = LockValidation.validateAcquire(command);
    if (invalid != null) {
      return new Decision.Reject(invalid);
    }
    Member member = state.member(command.session(), command.group(), command.joinRevision());
    if (member == null) {
      return AgentDecisions.noMembership(command.group());
    }
    if (state.claim(new ClaimRef(command.session(), command.group(), command.number())) != null) {
      return Decision.noChange();
    }
    Collection<LockClaimState> queue = state.locks().queue(command.group(), command.name());
    if (wasRevoked(command, queue)) {
      return Decision.reject(Code.CONFLICT, "name", "an operator has released this claim");
    }
    Decision rejection = checkCanClaim(member, queue);
    if (rejection != null) {
      return rejection;
    }
    if (hasRoom(queue, command.permits())) {
      return Decision.ofLocks(new LockEvent.Claimed(command, Phase.HELD));
    }
    return command.waits()
        ? Decision.ofLocks(new LockEvent.Claimed(command, Phase.WAITING))
        : Decision.reject(Code.CONFLICT, "name", "the lock is taken" + holderClause(queue));
  }

  /** Names the first holder of a lock, or says why the lock is taken although it has no holder. */
  private String holderClause(Collection<LockClaimState> queue) {
    List<LockClaimState> held =
        queue.stream()
            .takeWhile(claim -> claim.phase() != Phase.WAITING)
            .filter(claim -> claim.phase() == Phase.HELD)
            .limit(2)
            .toList();
    if (held.isEmpty()) {
      LockClaimState head = queue.iterator().next();
      if (head.persistence() != null) {
        return " by " + head.persistence().member() + ", which is silent but may still be working";
      }
      return head.phase() == Phase.RESTING
          ? " until its minimum hold time has passed" + lockDelayClause(head)
          : " until its revoked holder must have stopped";
    }
    LockClaimState first = held.get(0);
    String member = state.requireSession(first.session()).memberships().get(first.group());
    return " by "
        + (member == null ? "a former member" : member)
        + (held.size() > 1 ? " and others" : "");
  }

  private String lockDelayClause(LockClaimState claim) {
    return LostClaims.delayMillis(state, claim) > 0 ? ", or the group's lock-delay" : "";
  }

  /**
   * Returns whether the command repeats the request for a revoked claim. A new claim with the same
   * number would hide the revocation from the agent.
   */
  private static boolean wasRevoked(LockCommand.Acquire command, Collection<LockClaimState> queue) {
    return queue.stream()
        .takeWhile(claim -> claim.phase() != Phase.WAITING)
        .anyMatch(claim ->
            claim.phase() == Phase.REVOKED
                && claim.session() == command.session()
                && claim.number() == command.number());
  }

  private @Nullable Decision checkCanClaim(Member member, Collection<LockClaimState> queue) {
    FailoverRule rule = StateRestorer.blockingRule(state, member.group());
    if (rule != null) {
      return Decision.reject(Code.PRECONDITION, "", "locks are blocked by rule " + rule);
    }
    if (MemberRules.isDrained(state, state.requireGroup(member.group()), member)) {
      return Decision.reject(Code.CONFLICT, "", "member " + member.id() + " is drained");
    }
    if (queue.size() >= StateLimits.MAX_CLAIMS_PER_LOCK) {
      return limitExceeded("a lock", StateLimits.MAX_CLAIMS_PER_LOCK);
    }
    if (state.requireSession(member.session()).claimsIn(member.group()).size()
        >= StateLimits.MAX_CLAIMS_PER_MEMBER) {
      return limitExceeded("a member", StateLimits.MAX_CLAIMS_PER_MEMBER);
    }
    if (state.locks().count(member.group()).all() >= StateLimits.MAX_CLAIMS_PER_GROUP) {
      return limitExceeded("a group", StateLimits.MAX_CLAIMS_PER_GROUP);
    }
    return state.locks().claims().size() >= StateLimits.MAX_CLAIMS
        ? limitExceeded("a cluster", StateLimits.MAX_CLAIMS)
        : null;
  }

  private static Decision limitExceeded(String scope, int limit) {
    return Decision.reject(
        Code.LIMIT, "", scope + " can have at most " + limit + " lock claims at a time");
  }

  /**
   * Returns whether a new claim can be granted immediately. A new claim never overtakes a waiting
   * one, because readers could otherwise starve a writer.
   */
  private static boolean hasRoom(Collection<LockClaimState> queue, int permits) {
    return queue.size() < permits
        && queue.stream()
            .allMatch(each -> each.phase() != Phase.WAITING && queue.size() < each.permits());
  }

  private Decision release(LockCommand.Release command) {
    Outcome.Rejected invalid = LockValidation.validateMinHold(command.restMillis());
    if (invalid != null) {
      return new Decision.Reject(invalid);
    }
    LockClaimState claim =
        LostClaims.find(state, new ClaimRef(command.session(), command.group(), command.number()));
    if (claim == null) {
      return Decision.noChange();
    }
    long minHoldMillis = claim.hasHolder() ? command.restMillis() : 0;
    return Decision.ofLocks(new LockEvent.Ended(claim, minHoldMillis, true));
  }

  private Decision extend(LockCommand.ExtendLock command) {
    Outcome.Rejected invalid =
        LockValidation.validateTimes(command.persistMillis(), command.restMillis());
    if (invalid != null) {
      return new Decision.Reject(invalid);
    }
    LockClaimState claim =
        LostClaims.find(state, new ClaimRef(command.session(), command.group(), command.number()));
    return claim == null
            || claim.persistence() == null
            || claim.persistence().extension() >= command.extension()
        ? Decision.noChange()
        : Decision.ofLocks(new LockEvent.Extended(claim, command));
  }

  private Decision expireOrphan(LockCommand.ExpireOrphan command) {
    LockClaimState claim = state.locks().claim(command.epoch());
    if (claim == null
        || claim.phase() != Phase.ORPHANED
        || claim.persistence() == null
        || claim.persistence().extension() != command.extension()) {
      return Decision.obsolete("the claim is not orphaned, or was extended");
    }
    return Decision.ofLocks(
        new LockEvent.Ended(claim, LostClaims.delayMillis(state, claim), false));
  }

  private Decision minHoldElapsed(LockCommand.Rested command) {
    LockClaimState claim = state.locks().claim(command.epoch());
    return claim == null || claim.phase() != Phase.RESTING
        ? Decision.obsolete("the claim is not waiting for its minimum hold time to end")
        : Decision.ofLocks(new LockEvent.Ended(claim, 0, false));
  }

  private Decision revoke(LockCommand.RevokeLock command) {
    if (!state.cluster().has(ReplayRule.LOCK_REVOCATION)) {
      return Decision.rejectWithout(ReplayRule.LOCK_REVOCATION);
    }
    if (state.group(command.group()) == null) {
      return GroupDecisions.noGroup("group", command.group());
    }
    Collection<LockClaimState> queue = state.locks().queue(command.group(), command.name());
    if (queue.isEmpty()) {
      return Decision.reject(
          Code.NOT_FOUND,
          "name",
          "there is no lock " + command.name() + " in group " + command.group());
    }
    return queue.stream().anyMatch(claim -> claim.hasHolder() || claim.phase() == Phase.RESTING)
        ? Decision.accept(new LockRevoked(command.group(), command.name()))
        : Decision.noChange();
  }

  private Decision free(LockCommand.FreeLock command) {
    LockClaimState claim = state.locks().claim(command.epoch());
    if (claim == null
        || claim.phase() != Phase.REVOKED
        || state.requireGroup(claim.group()).info().specRevision() != command.specRevision()) {
      return Decision.obsolete("the claim is not revoked, or the spec has changed");
    }
    return Decision.ofLocks(new LockEvent.Ended(claim, 0, false));
  }

  /**
   * Returns the events that grant a lock to the waiting claims that can now hold it. The result
   * depends on the state alone (protocol rule 17).
   */
  public static List<LockEvent> grants(ClusterState state, String group, String name) {
    List<LockEvent> grants = new ArrayList<>();
    int holders = 0;
    int permits = Integer.MAX_VALUE;
    for (LockClaimState claim : state.locks().queue(group, name)) {
      permits = Math.min(permits, claim.permits());
      if (++holders > permits) {
        break;
      }
      if (claim.phase() == Phase.WAITING) {
        grants.add(new LockEvent.Granted(claim));
      }
    }
    return grants;
  }
}
