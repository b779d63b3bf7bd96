package io.baton.coordinator.state;

import io.baton.coordinator.state.incident.Availability;
import io.baton.coordinator.state.incident.Incident;
import io.baton.coordinator.state.job.JobState;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.lock.LockEpoch;
import io.baton.coordinator.state.model.AccessControl;
import io.baton.coordinator.state.model.ClusterInfo;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.GroupInfo;
import io.baton.coordinator.state.model.HistoryRetention;
import io.baton.coordinator.state.model.HostDrain;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Lifetime;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.SessionInfo;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.model.StoredResponse;
import io.baton.coordinator.state.model.ZoneDrain;
import io.baton.coordinator.state.replica.ReplicatedData;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Converts the state to a set of entities and back. A session's memberships and held slots are
 * derived from members and slots, and are not stored.
 */
final class StateImage {
  private final ClusterState state;

  StateImage(ClusterState state) {
    this.state = state;
  }

  /** Returns all entities in the canonical order of their keys. */
  Stream<Entity> entities() {
    return entitiesWith(state.responses().all().sorted(Comparator.comparing(StoredResponse::key)));
  }

  /**
   * Returns all entities in no particular order, which avoids sorting a potentially large number of
   * cached responses.
   */
  Stream<Entity> unordered() {
    return entitiesWith(state.responses().all());
  }

  private Stream<Entity> entitiesWith(Stream<StoredResponse> responses) {
    List<Entity> all = new ArrayList<>();
    all.add(state.cluster());
    all.addAll(state.coordinators().values());
    state.groups().values().forEach(g -> all.add(g.info()));
    state.groups().values().forEach(g -> all.addAll(g.slots().values()));
    state.groups().values().forEach(g -> all.addAll(members(g)));
    state.sessions().forEach(s -> all.add(s.info()));
    responses.forEach(all::add);
    all.addAll(state.pendingDelays());
    all.addAll(state.hostDrains().values());
    all.addAll(state.agreements().values());
    all.addAll(state.historyRetentions().values());
    state.entity(AccessControl.KEY).ifPresent(all::add);
    all.addAll(state.locks().claims());
    state.entity(LockEpoch.KEY).ifPresent(all::add);
    state.jobs().all().forEach(all::add);
    state.groups().values().stream()
        .map(Group::replication)
        .filter(Objects::nonNull)
        .forEach(all::add);
    all.addAll(state.zoneDrains().values());
    all.addAll(state.lifetimes().all());
    state.incidents().all().forEach(all::add);
    state.entity(Availability.KEY).ifPresent(all::add);
    return all.stream();
  }

  void restore(Stream<Entity> entities) {
    List<Member> members = new ArrayList<>();
    List<Slot> slots = new ArrayList<>();
    List<ReplicatedData> replicated = new ArrayList<>();
    List<StoredResponse> responses = new ArrayList<>();
    entities.forEach(entity -> {
      if (entity instanceof ClusterInfo info) {
        state.cluster(info);
      } else if (entity instanceof CoordinatorInfo coordinator) {
        state.put(coordinator);
      } else if (entity instanceof GroupInfo info) {
        state.put(new Group(info));
      } else if (entity instanceof SessionInfo info) {
        Session session = new Session(info.id(), info.agent(), info.account());
        session.restore(info);
        state.put(session);
      } else if (entity instanceof PendingDelay delay) {
        state.put(delay);
      } else if (entity instanceof ZoneDrain drain) {
        state.put(drain);
      } else if (entity instanceof HostDrain drain) {
        state.put(drain);
      } else if (entity instanceof PeerAgreement agreement) {
        state.put(agreement);
      } else if (entity instanceof HistoryRetention retention) {
        state.put(retention);
      } else if (entity instanceof AccessControl access) {
        state.put(access);
      } else if (entity instanceof LockClaimState claim) {
        state.locks().put(claim);
      } else if (entity instanceof LockEpoch epoch) {
        state.locks().put(epoch);
      } else if (entity instanceof Lifetime lifetime) {
        state.lifetimes().put(lifetime);
      } else if (entity instanceof Incident incident) {
        state.incidents().put(incident);
      } else if (entity instanceof Availability availability) {
        state.incidents().put(availability);
      } else if (entity instanceof JobState job) {
        state.jobs().put(job);
      } else if (entity instanceof ReplicatedData data) {
        replicated.add(data);
      } else if (entity instanceof Slot slot) {
        slots.add(slot);
      } else if (entity instanceof Member member) {
        members.add(member);
      } else if (entity instanceof StoredResponse response) {
        responses.add(response);
      }
    });
    slots.forEach(this::restore);
    replicated.forEach(data -> state.requireGroup(data.group()).replication(data));
    restoreMembers(members);
    state.responses().restore(responses);
    state.locks().claims().stream()
        .filter(LockClaimState::isAttached)
        .forEach(claim -> state.requireSession(claim.session()).claim(claim));
  }

  private void restore(Slot slot) {
    state.requireGroup(slot.group()).put(slot);
    Lease lease = slot.lease();
    if (lease != null) {
      state.requireSession(lease.session()).hold(slot.group(), slot.index());
    }
  }

  /**
   * Restores the members. Former members are inserted in the order in which they left, because that
   * is their eviction order.
   */
  private void restoreMembers(List<Member> members) {
    members.sort(Comparator.comparingLong(StateImage::goneRevision));
    for (Member member : members) {
      state.requireGroup(member.group()).put(member);
      if (member.isCurrent()) {
        state.requireSession(member.session()).join(member.group(), member.id());
      }
    }
  }

  private static long goneRevision(Member member) {
    Member.Gone gone = member.gone();
    return gone == null ? 0 : gone.revision();
  }

  private static Collection<Member> members(Group group) {
    if (group.formerMembers().isEmpty()) {
      return group.members().values();
    }
    TreeMap<String, Member> byId = new TreeMap<>(group.members());
    group.formerMembers().forEach(m -> byId.put(m.id(), m));
    return byId.values();
  }
}
