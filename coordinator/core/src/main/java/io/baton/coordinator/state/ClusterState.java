package io.baton.coordinator.state;

import io.baton.coordinator.state.incident.Availability;
import io.baton.coordinator.state.incident.IncidentTable;
import io.baton.coordinator.state.job.JobTable;
import io.baton.coordinator.state.lock.ClaimRef;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.lock.LockEpoch;
import io.baton.coordinator.state.lock.LockTable;
import io.baton.coordinator.state.model.AccessControl;
import io.baton.coordinator.state.model.ClusterInfo;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.HistoryRetention;
import io.baton.coordinator.state.model.HostDrain;
import io.baton.coordinator.state.model.IndexedMap;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.PeerAgreement;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.ZoneDrain;
import io.baton.coordinator.state.policy.DrainIndex;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state: groups, members, sessions and leases, with the indexes that make queries
 * fast. It decides nothing, and changes only when {@link StateMachine} applies a round.
 *
 * <p>This class is not thread-safe. The apply thread owns it, and other threads read it only
 * through queries that run on the apply thread.
 */
public final class ClusterState {
  private final TreeMap<String, CoordinatorInfo> coordinators = new TreeMap<>();
  private final IndexedMap<String, Group> groups = new IndexedMap<>();
  private final TreeMap<Long, Session> sessions = new TreeMap<>();
  private final TreeSet<Session> sessionsByAgent =
      new TreeSet<>(Comparator.comparing(Session::agent).thenComparingLong(Session::id));
  private final AccountUsage sessionUsage = new AccountUsage();
  private final ResponseCache responses = new ResponseCache();
  private final IndexedMap<Entity.Key, PendingDelay> pendingDelays = new IndexedMap<>();
  private final TreeSet<String> gatheringGroups = new TreeSet<>();
  private final TreeSet<String> claimableGroups = new TreeSet<>();
  private final TreeMap<String, HostDrain> hostDrains = new TreeMap<>();
  private final TreeMap<String, ZoneDrain> zoneDrains = new TreeMap<>();
  private final TreeMap<String, PeerAgreement> agreements = new TreeMap<>();
  private final IndexedMap<String, HistoryRetention> historyRetentions = new IndexedMap<>();
  private final TreeMap<String, HistoryRetention> retentionsOfRemoved = new TreeMap<>();
  private final LockTable locks = new LockTable();
  private final JobTable jobs = new JobTable();
  private final LifetimeTable lifetimes = new LifetimeTable();
  private final IncidentTable incidents = new IncidentTable();
  private final DrainIndex drainIndex = new DrainIndex();
  private ClusterInfo cluster = ClusterInfo.INITIAL;
  private AccessControl access = AccessControl.NONE;
  private long roundAtMillis;
  private long groupBytes;

  private ClusterState() {}

  /** Returns the state before the first round. */
  public static ClusterState empty() {
    return new ClusterState();
  }

  /** Rebuilds a state from its entities, which are given in canonical order. */
  public static ClusterState restore(Stream<Entity> entities) {
    ClusterState state = new ClusterState();
    new StateImage(state).restore(entities);
    return state;
  }

  /** Returns all entities in the canonical order of their keys. */
  public Stream<Entity> entities() {
    return new StateImage(this).entities();
  }

  /**
   * Returns all entities in no particular order. This is faster than {@link #entities}, which
   * matters because other work waits while a snapshot is taken.
   */
  public Stream<Entity> unorderedEntities() {
    return new StateImage(this).unordered();
  }

  /**
   * Returns the entities that a mere renewal changes. These are the only entities that can change
   * without being reported as touched.
   */
  public Stream<Entity> renewedEntities() {
    return Stream.concat(
        sessions.values().stream().map(Session::info), entity(Availability.KEY).stream());
  }

  // ------------------------------------------------------------------ queries

  /** Returns the cluster-wide state. */
  public ClusterInfo cluster() {
    return cluster;
  }

  /** Returns the access control settings and accounts. */
  public AccessControl access() {
    return access;
  }

  /** Returns the revision of the last change. */
  public long revision() {
    return cluster.revision();
  }

  /** Returns all registered coordinators by id, including retired ones. */
  public SortedMap<String, CoordinatorInfo> coordinators() {
    return Collections.unmodifiableSortedMap(coordinators);
  }

  /** Returns all groups by name. */
  public SortedMap<String, Group> groups() {
    return groups.sorted();
  }

  /** Returns the named group, or null if it does not exist. */
  public @Nullable Group group(String name) {
    return groups.get(name);
  }

  /** Returns the session with the given id, or null if it does not exist. */
  public @Nullable Session session(long id) {
    return sessions.get(id);
  }

  /** Returns all sessions, oldest first. */
  public Collection<Session> sessions() {
    return Collections.unmodifiableCollection(sessions.values());
  }

  /**
   * Returns an agent's sessions, oldest first. It has several if it has abandoned one that has not
   * expired yet.
   */
  public List<Session> sessionsOf(String agent) {
    return List.copyOf(
        sessionsByAgent.subSet(new Session(0, agent, ""), new Session(Long.MAX_VALUE, agent, "")));
  }

  /** Returns the number of sessions by account. */
  public AccountUsage sessionUsage() {
    return sessionUsage;
  }

  /** Returns all pending delays in key order. */
  public Collection<PendingDelay> pendingDelays() {
    return pendingDelays.sorted().values();
  }

  /** Returns a copy of one group's pending delays, in key order. */
  List<PendingDelay> pendingDelaysOf(String group) {
    Entity.Key from = new Entity.Key(Entity.Kind.WAIT, group, "", 0);
    Entity.Key to = new Entity.Key(Entity.Kind.WAIT, group + '\0', "", 0);
    return List.copyOf(pendingDelays.sorted().subMap(from, to).values());
  }

  /** Returns the drained hosts by name. */
  public SortedMap<String, HostDrain> hostDrains() {
    return Collections.unmodifiableSortedMap(hostDrains);
  }

  /** Returns the drained zones by name. */
  public SortedMap<String, ZoneDrain> zoneDrains() {
    return Collections.unmodifiableSortedMap(zoneDrains);
  }

  /** Returns the index in which {@code DrainOrder} keeps its results. */
  public DrainIndex drainIndex() {
    return drainIndex;
  }

  public boolean hasHostOrZoneDrains() {
    return !hostDrains.isEmpty() || !zoneDrains.isEmpty();
  }

  /** Returns the peer agreements by group name, including those of removed groups. */
  public SortedMap<String, PeerAgreement> agreements() {
    return Collections.unmodifiableSortedMap(agreements);
  }

  /** Returns the peer agreement for the given group name, or null if there is none. */
  public @Nullable PeerAgreement agreement(String group) {
    return agreements.get(group);
  }

  /** Returns the extent of the retained history by group name, including that of removed groups. */
  public SortedMap<String, HistoryRetention> historyRetentions() {
    return historyRetentions.sorted();
  }

  @Nullable HistoryRetention historyRetention(String group) {
    return historyRetentions.get(group);
  }

  /** Returns the pending delay with the given key, or null if there is none. */
  public @Nullable PendingDelay pendingDelay(Entity.Key key) {
    return pendingDelays.get(key);
  }

  /** Returns the locks of all groups. */
  public LockTable locks() {
    return locks;
  }

  /** Returns the run records of all groups. */
  public JobTable jobs() {
    return jobs;
  }

  /** Returns the incidents of all groups. */
  public IncidentTable incidents() {
    return incidents;
  }

  /** Returns the replicated time, and what is known about unused names. */
  public LifetimeTable lifetimes() {
    return lifetimes;
  }

  /**
   * Returns whether a group is used only for jobs or locks, and so needs no active member. An
   * all-active group never qualifies, because its slots do not show whether a member was active
   * before.
   */
  public boolean isJobsOnly(Group group) {
    return (group.info().usesLocks() || jobs.count(group.info().name()).all() > 0)
        && !group.info().spec().mode().hasSlotPerMember()
        && group.slots().values().stream()
            .allMatch(slot -> slot.lease() == null && slot.handover() == null)
        && group.members().values().stream()
            .noneMatch(member -> member.readiness() == MemberReadiness.READY);
  }

  /** Returns the referenced claim, or null if its session no longer owns it. */
  public @Nullable LockClaimState claim(ClaimRef ref) {
    Session session = sessions.get(ref.session());
    Long epoch = session == null ? null : session.claimsIn(ref.group()).get(ref.number());
    return epoch == null ? null : locks.claim(epoch);
  }

  /** Returns the session's held and waiting lock claims in a group. */
  public List<LockClaimState> claims(Session session, String group) {
    return session.claimsIn(group).values().stream()
        .map(epoch -> Objects.requireNonNull(locks.claim(epoch)))
        .toList();
  }

  // ------------------------------------------------------------------ for deciders and appliers

  /**
   * Returns the member with exactly this session and join revision, or null if that membership has
   * ended.
   */
  public @Nullable Member member(long sessionId, String groupName, long joinRevision) {
    Session session = sessions.get(sessionId);
    Group group = groups.get(groupName);
    if (session == null || session.superseded() || group == null) {
      return null;
    }
    String id = session.memberships().get(groupName);
    Member member = id == null ? null : group.member(id);
    return member != null && member.joinRevision() == joinRevision ? member : null;
  }

  /**
   * Returns the time of the last round that this instance has seen, or 0. It is not stored, so only
   * a prediction may rely on it between rounds.
   */
  long roundAtMillis() {
    return roundAtMillis;
  }

  void roundAtMillis(long next) {
    roundAtMillis = next;
  }

  void put(AccessControl next) {
    access = next;
  }

  void put(PendingDelay delay) {
    pendingDelays.put(delay.key(), delay);
    if (delay.kind() == PendingDelay.Kind.GATHER) {
      gatheringGroups.add(delay.group());
    }
  }

  @Nullable PendingDelay removePendingDelay(Entity.Key key) {
    PendingDelay removed = pendingDelays.remove(key);
    if (removed != null && removed.kind() == PendingDelay.Kind.GATHER) {
      gatheringGroups.remove(removed.group());
    }
    return removed;
  }

  /** Returns the session's groups that are waiting for more members. */
  List<String> gatheringGroupsOf(Session session) {
    return joinedBy(session, gatheringGroups);
  }

  /** Returns the session's groups that have an expired lease which may be claimed. */
  public List<String> claimableGroupsOf(Session session) {
    return joinedBy(session, claimableGroups);
  }

  /** Every renewal asks, and there is usually no such group. */
  private static List<String> joinedBy(Session session, Set<String> names) {
    if (names.isEmpty()) {
      return List.of();
    }
    Set<String> joined = session.memberships().keySet();
    return joined.size() < names.size()
        ? joined.stream().filter(names::contains).toList()
        : names.stream().filter(joined::contains).toList();
  }

  void put(HostDrain drain) {
    hostDrains.put(drain.host(), drain);
  }

  void removeHostDrain(String host) {
    hostDrains.remove(host);
  }

  void put(ZoneDrain drain) {
    zoneDrains.put(drain.zone(), drain);
  }

  void removeZoneDrain(String zone) {
    zoneDrains.remove(zone);
  }

  void put(PeerAgreement agreement) {
    agreements.put(agreement.group(), agreement);
    if (agreement.expiry() == null) {
      claimableGroups.remove(agreement.group());
    } else {
      claimableGroups.add(agreement.group());
    }
  }

  void removeAgreement(String group) {
    agreements.remove(group);
    claimableGroups.remove(group);
  }

  void put(HistoryRetention retention) {
    historyRetentions.put(retention.group(), retention);
    if (!retention.group().isEmpty() && group(retention.group()) == null) {
      retentionsOfRemoved.put(retention.group(), retention);
    }
  }

  /** Returns the retained histories of the groups that no longer exist, ordered by name. */
  Collection<HistoryRetention> retentionsOfRemovedGroups() {
    return Collections.unmodifiableCollection(retentionsOfRemoved.values());
  }

  void removeHistoryRetention(String group) {
    historyRetentions.remove(group);
    retentionsOfRemoved.remove(group);
  }

  public Group requireGroup(String name) {
    Group group = groups.get(name);
    if (group == null) {
      throw new IllegalStateException("group " + name + " does not exist");
    }
    return group;
  }

  public Session requireSession(long id) {
    Session session = sessions.get(id);
    if (session == null) {
      throw new IllegalStateException("session " + id + " does not exist");
    }
    return session;
  }

  void cluster(ClusterInfo next) {
    cluster = next;
  }

  void put(CoordinatorInfo coordinator) {
    coordinators.put(coordinator.id(), coordinator);
  }

  void put(Group group) {
    removeGroup(group.info().name());
    groups.put(group.info().name(), group);
    retentionsOfRemoved.remove(group.info().name());
    groupBytes += group.estimatedBytes();
    group.onGrowth(bytes -> groupBytes += bytes);
  }

  void removeGroup(String name) {
    Group removed = groups.remove(name);
    if (removed != null) {
      groupBytes -= removed.estimatedBytes();
      removed.onGrowth(_ -> {});
      Optional.ofNullable(historyRetentions.get(name)).ifPresent(this::put);
    }
  }

  /** Returns the sum of the groups' estimated sizes. */
  long groupBytes() {
    return groupBytes;
  }

  void put(Session session) {
    sessions.put(session.id(), session);
    sessionsByAgent.add(session);
    sessionUsage.add(session.account(), 1);
  }

  void removeSession(long id) {
    Session removed = sessions.remove(id);
    if (removed != null) {
      sessionsByAgent.remove(removed);
      sessionUsage.add(removed.account(), -1);
    }
  }

  ResponseCache responses() {
    return responses;
  }

  Optional<Entity> entity(Entity.Key key) {
    return Optional.ofNullable(find(key));
  }

  private @Nullable Entity find(Entity.Key key) {
    Group group = groups.get(key.name());
    Session session = sessions.get(key.number());
    return switch (key.kind()) {
      case CLUSTER -> cluster;
      case COORDINATOR -> coordinators.get(key.name());
      case GROUP -> group == null ? null : group.info();
      case SLOT -> group == null ? null : group.slots().get((int) key.number());
      case MEMBER -> group == null ? null : memberOf(group, key.part());
      case SESSION -> session == null ? null : session.info();
      case ANSWER -> responses.get(key);
      case WAIT -> pendingDelays.get(key);
      case HOST_DRAIN -> hostDrains.get(key.name());
      case ZONE_DRAIN -> zoneDrains.get(key.name());
      case AGREEMENT -> agreements.get(key.name());
      case ACCESS -> access.equals(AccessControl.NONE) ? null : access;
      case CHRONICLE -> historyRetentions.get(key.name());
      case JOB -> jobs.get(key.name(), key.part());
      case REPLICATION -> group == null ? null : group.replication();
      case CLOCK, ABSENCE, RETIRED_JOB -> lifetimes.get(key);
      case INCIDENT -> incidents.get(key);
      case AVAILABILITY ->
          incidents.availability().equals(Availability.NONE) ? null : incidents.availability();
      case CLAIM -> locks.claim(key.number());
      case LOCK_EPOCH -> locks.epoch().equals(LockEpoch.NONE) ? null : locks.epoch();
    };
  }

  private static @Nullable Member memberOf(Group group, String id) {
    Member present = group.member(id);
    return present != null ? present : group.formerMember(id);
  }

  /** Returns the number of groups, members and sessions. Takes time linear in the sessions. */
  public long size() {
    long size = groups().size();
    for (Session session : sessions()) {
      size += 1 + session.memberships().size();
    }
    return size;
  }
}
