package io.baton.coordinator.state;

import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.model.ReplicationProgress;
import io.baton.coordinator.state.model.SessionInfo;
import java.util.Collections;
import java.util.NavigableSet;
import java.util.SequencedCollection;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The replicated state of one agent's session. The apply thread owns it, and other threads read it
 * only through queries.
 */
public final class Session {
  private final long id;
  private final String agent;
  private final String account;
  private final TreeMap<String, String> memberships = new TreeMap<>();
  private final TreeMap<String, TreeSet<Integer>> slots = new TreeMap<>();
  private final TreeMap<String, ReplicationProgress> progress = new TreeMap<>();
  private final TreeMap<String, TreeMap<Long, Long>> claims = new TreeMap<>();
  private long renewalNumber;
  private long aliveMillis;
  private boolean superseded;

  Session(long id, String agent, String account) {
    this.id = id;
    this.agent = agent;
    this.account = account;
  }

  /**
   * Returns the session id, which is the revision at which the session was opened. Ids are never
   * reused.
   */
  public long id() {
    return id;
  }

  /** Returns the id that the agent reported for itself. */
  public String agent() {
    return agent;
  }

  /**
   * Returns the account whose quotas apply to this session, or an empty string if there is none.
   */
  public String account() {
    return account;
  }

  /** Returns the number of the last applied renewal. */
  public long renewalNumber() {
    return renewalNumber;
  }

  /**
   * Returns whether a new incarnation has replaced this session. A superseded session cannot be
   * renewed, and remains only until its leases have ended.
   */
  public boolean superseded() {
    return superseded;
  }

  /** Returns the session's member id in each group that it has joined. */
  public SortedMap<String, String> memberships() {
    return Collections.unmodifiableSortedMap(memberships);
  }

  /**
   * Returns the groups in which this session has something that can expire: a membership, a lease
   * or a lock.
   */
  public NavigableSet<String> groups() {
    NavigableSet<String> all = new TreeSet<>(memberships.keySet());
    all.addAll(slots.keySet());
    all.addAll(claims.keySet());
    return all;
  }

  /** Returns the slots that this session holds in a group. */
  public SequencedCollection<Integer> slotsIn(String group) {
    TreeSet<Integer> held = slots.get(group);
    return held == null ? Collections.emptySortedSet() : Collections.unmodifiableSequencedSet(held);
  }

  /**
   * Returns the epochs of this session's lock claims in a group, keyed by the claim numbers that
   * the agent assigned.
   */
  public SortedMap<Long, Long> claimsIn(String group) {
    TreeMap<Long, Long> own = claims.get(group);
    return own == null ? Collections.emptySortedMap() : Collections.unmodifiableSortedMap(own);
  }

  /** Returns whether this session holds any lease. */
  public boolean holdsLeases() {
    return !slots.isEmpty();
  }

  /** Returns whether this session has no leases and no lock claims, either held or waiting. */
  public boolean holdsNothing() {
    return slots.isEmpty() && claims.isEmpty();
  }

  /** Returns the number of groups other than {@code group} in which this session holds a lease. */
  public int countActiveGroupsExcept(String group) {
    return slots.size() - (slots.containsKey(group) ? 1 : 0);
  }

  /** Returns the replication progress of this session's member in a group. */
  public ReplicationProgress progress(String group) {
    return progress.getOrDefault(group, ReplicationProgress.NONE);
  }

  SessionInfo info() {
    return new SessionInfo(id, agent, renewalNumber, superseded, progress, account, aliveMillis);
  }

  /** Returns a wall-clock time at which the agent was still alive, or 0 if none is known. */
  public long aliveMillis() {
    return aliveMillis;
  }

  long renew(long sentAfterMillis) {
    aliveMillis = sentAfterMillis;
    return ++renewalNumber;
  }

  void restore(SessionInfo stored) {
    renewalNumber = stored.renewalNumber();
    aliveMillis = stored.aliveMillis();
    superseded = stored.superseded();
    progress.putAll(stored.progress());
  }

  void supersede() {
    superseded = true;
  }

  void join(String group, String member) {
    memberships.put(group, member);
  }

  /**
   * Ends the membership in a group. The member's progress is kept until its last lease in that
   * group has ended.
   */
  void leaveGroup(String group) {
    memberships.remove(group);
    forgetProgress(group);
  }

  private void forgetProgress(String group) {
    if (!memberships.containsKey(group) && !slots.containsKey(group)) {
      progress.remove(group);
    }
  }

  /** Stores a member's replication progress, and returns whether it has changed. */
  boolean progress(String group, ReplicationProgress next) {
    return memberships.containsKey(group) && !next.equals(progress.put(group, next));
  }

  public void claim(LockClaimState claim) {
    claims.computeIfAbsent(claim.group(), g -> new TreeMap<>()).put(claim.number(), claim.epoch());
  }

  public void unclaim(LockClaimState claim) {
    TreeMap<Long, Long> own = claims.get(claim.group());
    if (own != null && own.remove(claim.number()) != null && own.isEmpty()) {
      claims.remove(claim.group());
    }
  }

  void hold(String group, int slot) {
    slots.computeIfAbsent(group, g -> new TreeSet<>()).add(slot);
  }

  void release(String group, int slot) {
    TreeSet<Integer> held = slots.get(group);
    if (held != null) {
      held.remove(slot);
      if (held.isEmpty()) {
        slots.remove(group);
        forgetProgress(group);
      }
    }
  }
}
