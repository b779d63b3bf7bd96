package io.baton.coordinator.state.lock;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.LockDelayScope;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides what becomes of the claims of a member that is lost. An expiry only shows that the member
 * is silent, so it orphans the persistent claims. A proof of death ends them all (protocol rule
 * 41).
 */
public final class LostClaims {
  private LostClaims() {}

  /** Returns the events for a session that has expired in a group (protocol rule 7). */
  public static List<LockEvent> afterExpiry(ClusterState state, Session session, String group) {
    return state.claims(session, group).stream()
        .map(claim ->
            claim.persistence() == null ? end(state, claim) : new LockEvent.Orphaned(claim))
        .toList();
  }

  /** Returns the events for an agent whose process has exited. It may have no session left. */
  public static List<LockEvent> afterCrash(ClusterState state, String agent) {
    return endAll(
        state,
        state.sessionsOf(agent).stream().flatMap(session -> claimsOf(state, session)),
        state.locks().persistentOf(agent).stream());
  }

  /**
   * Returns the events for the earlier processes that a join proves dead (protocol rule 18).
   *
   * @param replaced the session of the member that the join replaces, or null if there is none
   */
  public static List<LockEvent> afterRestart(
      ClusterState state, AgentCommand.Join join, @Nullable Session replaced) {
    List<LockClaimState> candidates =
        join.deadIncarnations().isEmpty() ? List.of() : state.locks().claimsIn(join.group());
    return endAll(
        state,
        replaced == null ? Stream.empty() : claimsOf(state, replaced),
        candidates.stream().filter(claim -> provesDeath(join, claim.persistence())));
  }

  private static boolean provesDeath(AgentCommand.Join join, @Nullable Persistence holder) {
    return holder != null && join.provesDeathOf(holder.directory(), holder.incarnation());
  }

  private static Stream<LockClaimState> claimsOf(ClusterState state, Session session) {
    return session.groups().stream().flatMap(group -> state.claims(session, group).stream());
  }

  private static List<LockEvent> endAll(
      ClusterState state, Stream<LockClaimState> ofSessions, Stream<LockClaimState> persistent) {
    return Stream.concat(ofSessions, persistent)
        .distinct()
        .map(claim -> end(state, claim))
        .toList();
  }

  /** Ends a claim. If it had a holder, its minimum hold time and the lock delay still apply. */
  private static LockEvent end(ClusterState state, LockClaimState claim) {
    long takenMillis =
        claim.hasHolder() ? Math.max(claim.restMillis(), delayMillis(state, claim)) : 0;
    return new LockEvent.Ended(claim, takenMillis, false);
  }

  static long delayMillis(ClusterState state, LockClaimState claim) {
    GroupSpec spec = state.requireGroup(claim.group()).info().spec();
    return LockDelayScope.delayOfLocksMillis(spec);
  }

  /**
   * Returns the claim that an agent means: that of its session, or else a persistent one from an
   * earlier membership. Returns null if there is neither.
   */
  public static @Nullable LockClaimState find(ClusterState state, ClaimRef ref) {
    LockClaimState own = state.claim(ref);
    Session session = state.session(ref.session());
    if (own != null || session == null) {
      return own;
    }
    LockClaimState earlier = state.locks().persistentOf(session.agent(), ref.group(), ref.number());
    return earlier != null && mayUse(session, earlier) ? earlier : null;
  }

  /** Returns the agent's persistent claims that do not belong to this session. */
  public static List<LockClaimState> earlierOf(ClusterState state, Session session) {
    return state.locks().persistentOf(session.agent()).stream()
        .filter(claim -> claim.session() != session.id() && mayUse(session, claim))
        .toList();
  }

  /** An agent chooses its own ID, so the ID gives no access to the claims of another account. */
  private static boolean mayUse(Session session, LockClaimState claim) {
    return claim.account().isEmpty() || claim.account().equals(session.account());
  }
}
