package io.baton.coordinator.service;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.MembershipRef;
import io.baton.coordinator.state.model.Member;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the join of a restarted member until it is clear whether the old session is still alive (protocol rule 18). If the old session renews, two processes are using the same member id. If it does not renew for two keepalive intervals, the new incarnation takes its place. That time is counted from the last renewal that this leader applied, or from when the leader became ready, whichever is later.
 */
final class PendingTakeovers {
  private final RenewalTimes notes;
  private final LinkedHashMap<MembershipRef, Held> held = new LinkedHashMap<>();

  /**
   * A join that is being held back, and the callback that proposes it.
   */
  private record Held(AgentCommand.Join join, long oldSession, long renewalNumber, Go go) {}

  /**
   * Proposes a join once it no longer has to wait.
   */
  @FunctionalInterface
  interface Go {
    /**
     * Proposes the join. If {@code takeover} is not null, it is proposed first, in the same round.
     */
    void propose(LeaderCommand.@Nullable Takeover takeover);
  }

  PendingTakeovers(RenewalTimes notes) {
    this.notes = notes;
  }

  /**
   * Proposes the join immediately, or holds it back if another session that may be alive has the same member id.
   */
  void consider(AgentCommand.Join join, ClusterState state, Go go) {
    MembershipRef ref = new MembershipRef(join.session(), join.group());
    held.remove(ref);
    Group group = state.group(join.group());
    Member registered = group == null ? null : group.member(join.member());
    RenewalTimes.Renewed old = registered == null ? null : notes.renewed(registered.session());
    if (registered == null
        || old == null
        || registered.session() == join.session()
        || join.provesDeathOf(registered)) {
      go.propose(null);
      return;
    }
    held.put(ref, new Held(join, old.session, old.renewalNumber, go));
  }

  /**
   * Proposes the held joins that no longer have to wait.
   */
  void tick(ClusterState state, long leaseNanos, long readyNanos) {
    if (held.isEmpty()) {
      return;
    }
    List<Runnable> ready = new ArrayList<>();
    held.values()
        .removeIf(
            h -> {
              Runnable next = verdict(h, state, leaseNanos, readyNanos);
              if (next == null) {
                return false;
              }
              ready.add(next);
              return true;
            });
    ready.forEach(Runnable::run);
  }

  private @Nullable Runnable verdict(Held h, ClusterState state, long leaseNanos, long readyNanos) {
    RenewalTimes.Renewed old = notes.renewed(h.oldSession);
    Group group = state.group(h.join.group());
    if (old == null || group == null || old.renewalNumber != h.renewalNumber) {
      return () -> h.go.propose(null);
    }
    long silent = leaseNanos - Math.max(old.atNanos, readyNanos);
    if (silent < 2 * LeaseTiming.slowestKeepalive(group.info().spec(), holdsLease(h, state))) {
      return null;
    }
    LeaderCommand.Takeover takeover = new LeaderCommand.Takeover(h.oldSession, h.renewalNumber);
    return () -> h.go.propose(takeover);
  }

  private static boolean holdsLease(Held h, ClusterState state) {
    Session old = state.session(h.oldSession);
    return old != null && !old.slotsIn(h.join.group()).isEmpty();
  }

  /**
   * Drops the held joins of a session whose stream has closed. Its agent will send them again.
   */
  void forget(long session) {
    held.keySet().removeIf(ref -> ref.session() == session);
  }

  /**
   * Drops all held joins. Called when leadership is lost.
   */
  void clear() {
    held.clear();
  }
}
