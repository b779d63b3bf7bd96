package io.baton.coordinator.service.extension;

import io.baton.coordinator.service.expiry.LeaseTiming;
import io.baton.coordinator.service.expiry.RenewalTimes;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.coordinator.state.model.GroupInfo;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Slot;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Names the agents' deadlines that a due command assumes to have passed. It is valid for one scan
 * of the leader.
 *
 * @param readyIndex the applied index at which the leader became ready. It stands in for the
 *     indexes that a snapshot hides
 */
public record AssumedDeadlines(
    ClusterState state, RenewalTimes times, LeaseTiming timing, long leaseNanos, long readyIndex) {

  List<VoterRequest.Barrier> barriersOf(Command command) {
    if (command instanceof LeaderCommand.Expire expire) {
      // Also for a session that holds nothing, because a grant may precede the expiry in the log.
      return barriers(expire.group(), Set.of(expire.session()), times.ofRenewal(expire.session()));
    }
    if (command instanceof LeaderCommand.ForceFree free) {
      Lease lease = Objects.requireNonNull(state.requireGroup(free.group()).lease(free.slot()));
      return barriers(free.group(), Set.of(lease.session()), times.ofRevocation(free.epoch()));
    }
    if (command instanceof LockCommand.FreeLock free) {
      LockClaimState claim = Objects.requireNonNull(state.locks().claim(free.epoch()));
      return barriers(claim.group(), Set.of(claim.session()), times.ofRevokedClaim(free.epoch()));
    }
    if (command instanceof LeaderCommand.Settle settle) {
      return barriers(
          settle.group(),
          sessionsOf(state, settle.group()),
          times.ofTtlReduction(settle.group(), settle.specRevision()));
    }
    return List.of();
  }

  /** Returns the member from which a command takes a lease or a lock, if there is one. */
  Optional<WaitingFailovers.Holder> holderOf(Command command) {
    if (command instanceof LeaderCommand.Expire expire) {
      Session session = state.requireSession(expire.session());
      Collection<Integer> slots = session.slotsIn(expire.group());
      if (!slots.isEmpty()) {
        return Optional.of(leaseHolder(expire.group(), slots.iterator().next()));
      }
      return session.claimsIn(expire.group()).isEmpty()
          ? Optional.empty()
          : Optional.of(lockHolder(expire.group(), expire.session()));
    }
    if (command instanceof LeaderCommand.ForceFree free) {
      return Optional.of(leaseHolder(free.group(), free.slot()));
    }
    if (command instanceof LockCommand.FreeLock free) {
      LockClaimState claim = Objects.requireNonNull(state.locks().claim(free.epoch()));
      return Optional.of(lockHolder(claim.group(), claim.session()));
    }
    return Optional.empty();
  }

  private WaitingFailovers.Holder leaseHolder(String group, int slot) {
    Lease lease = Objects.requireNonNull(state.requireGroup(group).lease(slot));
    return new WaitingFailovers.Holder(group, lease.member());
  }

  /** A lock can outlast its holder's membership, and then only the session is known. */
  private WaitingFailovers.Holder lockHolder(String group, long id) {
    Session session = state.session(id);
    String member = session == null ? null : session.memberships().get(group);
    return new WaitingFailovers.Holder(group, member == null ? "session-" + id : member);
  }

  private List<VoterRequest.Barrier> barriers(
      String group, Set<Long> sessions, RenewalTimes.Applied entry) {
    if (leaseNanos - entry.atNanos() > timing.expiryNanos(state.cluster().maxTtlMillis())) {
      return List.of(); // no extension reaches that far
    }
    GroupInfo info = state.requireGroup(group).info();
    long longestTtlMillis =
        info.holds().stream()
            .mapToLong(GroupInfo.Hold::oldTtlMillis)
            .reduce(info.spec().ttlMillis(), Math::max);
    long quietNanos = timing.expiryNanos(longestTtlMillis);
    long index = entry.index() == RenewalTimes.IN_SNAPSHOT ? readyIndex : entry.index();
    return sessions.stream()
        .map(session -> new VoterRequest.Barrier(state.cluster().id(), session, index, quietNanos))
        .toList();
  }

  /** Returns the sessions whose agents may rely on a group's TTL, including former members. */
  static Set<Long> sessionsOf(ClusterState state, String name) {
    Group group = state.requireGroup(name);
    Set<Long> sessions = new TreeSet<>();
    group.members().values().forEach(member -> sessions.add(member.session()));
    for (Slot slot : group.slots().values()) {
      Lease lease = slot.lease();
      if (lease != null) {
        sessions.add(lease.session());
      }
    }
    for (LockClaimState claim : state.locks().claims()) {
      if (claim.group().equals(name) && claim.session() != 0) {
        sessions.add(claim.session());
      }
    }
    return sessions;
  }
}
