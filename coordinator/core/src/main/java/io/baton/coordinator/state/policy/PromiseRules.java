package io.baton.coordinator.state.policy;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.StateRestorer;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.model.PendingDelay;
import java.util.List;

/**
 * Tells which holders a group's members may still give promises to, and whether a grant must wait
 * for those promises to end (protocol rules 38 and 39). Pure.
 *
 * <p>An operator <em>gives up</em> a holder by resuming a restored group, by failing it over, or
 * with {@code --holder-is-dead}. The operator may be wrong, and a restored cluster does not know
 * the holder's peers. But the holder needs a promise from every one of them, so one peer that
 * refuses stops it. The next grant therefore waits for all members that could be peers.
 */
public final class PromiseRules {
  /** The duration of a promise, plus 1% for clock drift. It is part of the log's decisions. */
  public static final long PROMISE_WAIT_MILLIS = 2_020;

  private PromiseRules() {}

  /** Returns whether an operator has given up the last holder, and nothing was granted since. */
  public static boolean isHolderGivenUp(ClusterState state, String group) {
    return state.pendingDelay(givenUpKey(group)) != null;
  }

  public static Entity.Key givenUpKey(String group) {
    return PendingDelay.keyOf(group, PendingDelay.Kind.HOLDER_GIVEN_UP, 0);
  }

  public static Entity.Key awaitedKey(Member member) {
    return PendingDelay.keyOf(
        member.group(), PendingDelay.Kind.AWAITED_PEER, member.joinRevision());
  }

  /** Returns whether a holder can ask the member for promises. */
  public static boolean canPromise(Member member) {
    return !member.site().peerAddress().isEmpty();
  }

  /** Returns whether the member has yet to confirm that its promises have ended. */
  public static boolean isAwaited(ClusterState state, Member member) {
    return state.pendingDelay(awaitedKey(member)) != null;
  }

  /** Returns the members whose confirmation the next grant waits for. */
  public static List<Member> awaitedPeers(ClusterState state, Group group) {
    return isHolderGivenUp(state, group.info().name())
        ? group.members().values().stream().filter(member -> isAwaited(state, member)).toList()
        : List.of();
  }

  /**
   * Returns whether a member's report is the confirmation that the grant waits for. A report from
   * before the operator's order is not, because the member may have promised again since. Nor is
   * one during a restore's wait: the holder may not need promises yet, and an agent of 0.6.0 would
   * still give them.
   *
   * @param endedBelow the {@linkplain #promiseFloor floor} that the member obeyed when it reported
   */
  public static boolean confirms(ClusterState state, Member member, long endedBelow) {
    PendingDelay awaited = state.pendingDelay(awaitedKey(member));
    return awaited != null
        && endedBelow >= awaited.revision()
        && StateRestorer.blockingRule(state, member.group()) == null;
  }

  /** Returns whether a holder that was given up may still have a valid promise. */
  static boolean blocksGrant(ClusterState state, Group group) {
    Entity.Key lastPromise =
        PendingDelay.keyOf(group.info().name(), PendingDelay.Kind.LAST_PROMISE, 0);
    return state.pendingDelay(lastPromise) != null || !awaitedPeers(state, group).isEmpty();
  }

  /**
   * Returns the lowest epoch to which members may give promises, or 0 if the cluster cannot tell.
   * No lease with a lower epoch is held, or can be claimed.
   */
  public static long promiseFloor(ClusterState state, Group group) {
    String name = group.info().name();
    PeerAgreement agreement = state.agreement(name);
    if (agreement != null) {
      return agreement.epoch();
    }
    Lease lease = group.lease(0);
    if (lease != null) {
      return lease.epoch();
    }
    boolean mayHaveUnknownHolder =
        ClaimRules.isAwaitedAfterRestore(state, name)
            || (StateRestorer.blockingRule(state, name) != null && !isHolderGivenUp(state, name));
    return mayHaveUnknownHolder ? 0 : state.revision();
  }
}
