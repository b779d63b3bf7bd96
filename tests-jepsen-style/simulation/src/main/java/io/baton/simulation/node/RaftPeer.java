package io.baton.simulation.node;

import io.baton.coordinator.service.LogStatus;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundId;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.Alarm;
import io.baton.simulation.platform.SimDisk;
import io.baton.simulation.platform.SimLinks;
import io.baton.simulation.platform.SimProcess;
import io.baton.simulation.platform.SimScheduler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A Raft node that models the behavior of Ratis, for one run of a coordinator process.
 *
 * <p>Entries are appended immediately and reach the disk slightly later. An entry is committed when
 * a majority has synced it, but never before the leader itself has. A candidate runs a pre-vote
 * before each election, and needs a log that is at least as up to date as those of a majority.
 */
public final class RaftPeer {
  private static final long ELECTION_MIN = 300 * SimScheduler.MILLI;
  private static final long ELECTION_SPREAD = 300 * SimScheduler.MILLI;
  private static final long HEARTBEAT = 120 * SimScheduler.MILLI;

  /**
   * A follower whose sync takes longer than this sends an interim response to show that it is
   * alive.
   */
  private static final long SLOW_SYNC = 20 * SimScheduler.MILLI;

  /** An entry that this node proposed and has not yet applied, with the time of the proposal. */
  private record Proposal(LogEntry entry, long at) {}

  private enum RaftRole {
    FOLLOWER,
    CANDIDATE,
    LEADER
  }

  private final SimulatedCluster cluster;
  private final SimScheduler scheduler;
  private final RandomGenerator random;
  private final SimCoordinator host;
  private final SimProcess process;
  private final RaftLog log;
  private final SimDisk disk;
  private final FollowerProgress followers;
  private final Alarm election;
  private final Alarm heartbeat;
  private final Alarm syncAlarm;
  private final ArrayDeque<Proposal> proposals = new ArrayDeque<>();
  private RaftRole role = RaftRole.FOLLOWER;
  private @Nullable SimCoordinator leader;
  private long commit;
  private long committedAt;
  private long leaderCommit;
  private long verifiedIndex;
  private long lastContactAt;
  private long ballot;
  private int votes;

  RaftPeer(
      SimulatedCluster cluster, SimCoordinator host, RaftLog log, SimDisk disk, long appliedIndex) {
    this.cluster = cluster;
    this.scheduler = cluster.scheduler();
    this.random = cluster.random();
    this.host = host;
    this.process = host.process();
    this.log = log;
    this.disk = disk;
    this.commit = appliedIndex;
    this.verifiedIndex = appliedIndex;
    this.followers = new FollowerProgress(cluster.coordinatorCount(), host.index());
    this.election = new Alarm(scheduler, () -> process.run(this::onElectionTimeout));
    this.heartbeat = new Alarm(scheduler, () -> process.run(this::sendHeartbeats));
    this.syncAlarm = new Alarm(scheduler, () -> process.run(this::onSynced));
    resetElectionTimer();
  }

  boolean isLeader() {
    return role == RaftRole.LEADER;
  }

  public long term() {
    return log.term();
  }

  long commit() {
    return commit;
  }

  @Nullable SimCoordinator leader() {
    return leader;
  }

  // ------------------------------------------------------------------ messages

  private void send(SimCoordinator to, Consumer<RaftPeer> message) {
    long at = cluster.links().arrivalInOrder(host.index(), to.index());
    SimProcess receiver = to.process();
    if (at != SimLinks.LOST && receiver.alive()) {
      scheduler.at(at, () -> receiver.run(() -> message.accept(to.raft())));
    }
  }

  private void sendAll(Consumer<RaftPeer> message) {
    for (SimCoordinator each : cluster.coordinators()) {
      if (each != host) {
        send(each, message);
      }
    }
  }

  // ------------------------------------------------------------------ proposals

  /**
   * Appends a round if this node is the leader. Otherwise, reports the proposal as failed after a
   * delay.
   */
  void propose(Round round) {
    if (role != RaftRole.LEADER) {
      fail(round.id());
      return;
    }
    LogEntry entry = new LogEntry(log.term(), log.last() + 1, round);
    proposals.add(new Proposal(entry, scheduler.now()));
    append(entry);
  }

  private void append(LogEntry entry) {
    log.append(entry);
    sync();
    for (SimCoordinator each : cluster.coordinators()) {
      if (each != host && !isSilent(each)) {
        replicate(each);
      }
    }
  }

  private void fail(RoundId round) {
    long delay = (1 + random.nextInt(300)) * SimScheduler.MILLI / 4;
    scheduler.after(delay, () -> process.run(() -> host.onProposalFailed(round)));
  }

  // ------------------------------------------------------------------ the disk

  private long flushed() {
    return log.flushed(scheduler.now());
  }

  /**
   * Starts syncing the unsynced entries, unless a sync is in progress. A follower also schedules
   * {@link #onSynced} for its completion.
   */
  private void sync() {
    if (flushed() < log.last() && !log.syncing()) {
      log.startSync(disk.nextSyncDoneAt());
      if (role != RaftRole.LEADER) {
        syncAlarm.set(log.syncedAt());
      }
    }
  }

  private void onSynced() {
    if (role == RaftRole.LEADER) {
      advanceCommit();
    } else {
      advanceFollowerCommit();
      acknowledge();
      sync();
    }
  }

  // ------------------------------------------------------------------ the leader

  private void replicate(SimCoordinator to) {
    int index = to.index();
    boolean isSilent = isSilent(to);
    long next = followers.next(index);
    if (next <= log.base() && !isSilent) {
      sendSnapshot(to);
      return;
    }
    long previous = Math.max(next - 1, log.base());
    List<LogEntry> entries = isSilent ? List.of() : log.batchFrom(next);
    followers.onSent(index, next + entries.size() - 1, scheduler.now());
    long term = log.term();
    long previousTerm = log.term(previous);
    long committed = commit;
    send(to, p -> p.onAppendRequest(host, term, previous, previousTerm, entries, committed));
  }

  private boolean isSilent(SimCoordinator peer) {
    return followers.isSilent(peer.index(), scheduler.now());
  }

  private void sendSnapshot(SimCoordinator to) {
    SimCoordinator.Snapshot snapshot = host.snapshot();
    followers.onSent(to.index(), snapshot.index(), scheduler.now());
    long term = log.term();
    send(to, p -> p.onInstallSnapshot(host, term, snapshot));
  }

  private void sendHeartbeats() {
    if (role != RaftRole.LEADER) {
      return;
    }
    long now = scheduler.now();
    for (SimCoordinator each : cluster.coordinators()) {
      if (each != host && followers.isHeartbeatDue(each.index(), now, HEARTBEAT / 2)) {
        replicate(each);
      }
    }
    if (followers.hasQuorum(now)) {
      heartbeat.set(now + HEARTBEAT);
    } else {
      becomeFollower(log.term(), null);
    }
  }

  private void onAppendResponse(
      SimCoordinator from, long term, boolean accepted, long onDisk, long inMemory) {
    if (isStale(term)) {
      return;
    }
    followers.onResponse(from.index(), scheduler.now());
    if (accepted) {
      followers.onAccepted(from.index(), onDisk, inMemory);
      advanceCommit();
    } else {
      followers.rewind(from.index(), Math.min(inMemory, log.last()));
      replicate(from);
    }
  }

  /**
   * Returns whether the leader must ignore a response with this term. A later term also makes the
   * leader step down.
   */
  private boolean isStale(long term) {
    if (term > log.term()) {
      becomeFollower(term, null);
    }
    return role != RaftRole.LEADER || term < log.term();
  }

  private void advanceCommit() {
    long others = followers.majoritySyncedIndex(flushed());
    long reached = Math.min(others, flushed());
    sync();
    if (log.syncing() && (others > reached || others == log.flushed(scheduler.now()))) {
      syncAlarm.set(log.syncedAt());
    }
    if (reached > commit && log.term(reached) == log.term()) {
      commit = reached;
      committedAt = scheduler.now();
      host.applyCommitted();
    }
  }

  /**
   * Stops tracking the proposals up to the given index, which have been applied and can no longer
   * fail.
   */
  void onApplied(long index) {
    while (!proposals.isEmpty() && proposals.peek().entry.index() <= index) {
      proposals.remove();
    }
  }

  // ------------------------------------------------------------------ the follower

  private void onAppendRequest(
      SimCoordinator from,
      long term,
      long previous,
      long previousTerm,
      List<LogEntry> entries,
      long committed) {
    if (!acceptLeader(from, term)) {
      return;
    }
    if (!log.contains(previous, previousTerm)) {
      long hint = Math.max(commit, Math.min(log.last(), previous - 1));
      long current = log.term();
      send(from, p -> p.onAppendResponse(host, current, false, flushed(), hint));
      return;
    }
    entries.forEach(
        entry -> cluster.recordCase(CoverageCase.TAIL_OVERWRITTEN, log.appendFromLeader(entry)));
    verifiedIndex = Math.max(verifiedIndex, previous + entries.size());
    leaderCommit = Math.max(leaderCommit, committed);
    advanceFollowerCommit();
    sync();
    if (entries.isEmpty() || log.syncedAt() - scheduler.now() > SLOW_SYNC) {
      acknowledge();
    }
  }

  /**
   * Returns whether the sender is the leader of the current term or a later one, and follows the
   * sender if so. Rejects the request otherwise.
   */
  private boolean acceptLeader(SimCoordinator from, long term) {
    if (term < log.term()) {
      long current = log.term();
      send(from, p -> p.onAppendResponse(host, current, false, 0, 0));
      return false;
    }
    if (term > log.term() || leader != from) {
      becomeFollower(term, from);
    }
    resetElectionTimer();
    return true;
  }

  /**
   * Advances the follower's commit index. As on the leader, it never passes the entries on the
   * local disk.
   */
  private void advanceFollowerCommit() {
    long known = Math.min(leaderCommit, Math.min(verifiedIndex, flushed()));
    if (known > commit) {
      commit = known;
      host.applySoon();
    }
  }

  private void acknowledge() {
    SimCoordinator to = leader;
    if (to != null && to != host) {
      long term = log.term();
      long onDisk = Math.min(flushed(), verifiedIndex);
      long inMemory = verifiedIndex;
      send(to, p -> p.onAppendResponse(host, term, true, onDisk, inMemory));
    }
  }

  private void onInstallSnapshot(SimCoordinator from, long term, SimCoordinator.Snapshot snapshot) {
    if (!acceptLeader(from, term)) {
      return;
    }
    if (snapshot.index() > commit) {
      log.reset(snapshot.index(), snapshot.term());
      commit = snapshot.index();
      verifiedIndex = commit;
      host.install(snapshot);
    }
    acknowledge();
  }

  // ------------------------------------------------------------------ elections

  private void resetElectionTimer() {
    lastContactAt = scheduler.now();
    election.set(lastContactAt + ELECTION_MIN + (long) (random.nextDouble() * ELECTION_SPREAD));
  }

  private void onElectionTimeout() {
    if (role != RaftRole.LEADER) {
      campaign(true);
    }
  }

  /**
   * Starts a pre-vote or an election. The pre-vote keeps a node that cannot win from disrupting a
   * healthy leader.
   */
  private void campaign(boolean preVote) {
    if (!preVote) {
      log.advanceTerm(log.term() + 1);
      log.vote(host.index());
      role = RaftRole.CANDIDATE;
      setLeader(null);
    }
    votes = 1;
    long ballotNumber = ++ballot;
    long term = preVote ? log.term() + 1 : log.term();
    long last = log.last();
    long lastTerm = log.lastTerm();
    election.set(scheduler.now() + ELECTION_MIN + (long) (random.nextDouble() * ELECTION_SPREAD));
    sendAll(p -> p.onVoteRequest(host, preVote, ballotNumber, term, last, lastTerm));
  }

  private void onVoteRequest(
      SimCoordinator candidate, boolean preVote, long number, long term, long last, long lastTerm) {
    boolean upToDate =
        lastTerm > log.lastTerm() || (lastTerm == log.lastTerm() && last >= log.last());
    boolean hasLeader = role == RaftRole.LEADER || scheduler.now() - lastContactAt < ELECTION_MIN;
    if (!preVote && term > log.term()) {
      becomeFollower(term, null);
    }
    boolean granted =
        upToDate
            && (preVote
                ? term > log.term() && !hasLeader
                : term == log.term() && role == RaftRole.FOLLOWER && log.vote(candidate.index()));
    if (granted && !preVote) {
      resetElectionTimer();
    }
    long current = log.term();
    send(candidate, p -> p.onVoteResponse(preVote, number, current, granted));
  }

  private void onVoteResponse(boolean preVote, long number, long term, boolean granted) {
    if (term > log.term()) {
      becomeFollower(term, null);
    } else if (granted
        && number == ballot
        && role != RaftRole.LEADER
        && ++votes == followers.majority()) {
      if (preVote) {
        campaign(false);
      } else {
        becomeLeader();
      }
    }
  }

  private void becomeLeader() {
    ballot++;
    role = RaftRole.LEADER;
    long now = scheduler.now();
    followers.reset(log.last(), now);
    LogEntry first = new LogEntry(log.term(), log.last() + 1, null);
    host.readyAt(first.index(), log.term());
    setLeader(host);
    cluster.onLeaderChanged(host);
    append(first);
    heartbeat.set(now + HEARTBEAT);
  }

  /** Becomes a follower in the given term. The leader is null if it is not yet known. */
  private void becomeFollower(long term, @Nullable SimCoordinator to) {
    boolean wasLeader = role == RaftRole.LEADER;
    if (term > log.term() || to != null) {
      verifiedIndex = commit;
    }
    log.advanceTerm(term);
    role = RaftRole.FOLLOWER;
    ballot++;
    if (wasLeader) {
      proposals.forEach(each -> fail(idOf(each.entry)));
      proposals.clear();
      resetElectionTimer();
    }
    setLeader(to);
    if (wasLeader) {
      host.onLeadershipLost();
    }
  }

  private static RoundId idOf(LogEntry entry) {
    Round round = entry.round();
    if (round == null) {
      throw new IllegalStateException("a pending proposal has no round: " + entry);
    }
    return round.id();
  }

  private void setLeader(@Nullable SimCoordinator next) {
    if (leader != next) {
      leader = next;
      host.onLeaderChanged(log.term(), next == null ? "" : next.id());
    }
  }

  /** Steps down, and delays this node's next election so that another node is likely to win. */
  public void stepDown() {
    if (role == RaftRole.LEADER) {
      becomeFollower(log.term(), null);
      election.set(scheduler.now() + 2 * (ELECTION_MIN + ELECTION_SPREAD));
    }
  }

  /** Transfers leadership to the most up-to-date follower that is responding. */
  public void transferLeadership() {
    SimCoordinator best = null;
    for (SimCoordinator each : cluster.coordinators()) {
      if (each != host && !isSilent(each)) {
        boolean better =
            best == null || followers.match(each.index()) > followers.match(best.index());
        best = better ? each : best;
      }
    }
    if (role == RaftRole.LEADER && best != null) {
      send(best, RaftPeer::campaignNow);
    }
  }

  private void campaignNow() {
    if (role != RaftRole.LEADER) {
      campaign(false);
    }
  }

  // ------------------------------------------------------------------ queries

  /**
   * Returns the age in nanoseconds of the oldest round that this node proposed and has not applied,
   * or 0 if there is none.
   */
  public long oldestInFlightNanos() {
    Proposal oldest = proposals.peek();
    return oldest == null ? 0 : scheduler.now() - oldest.at;
  }

  /**
   * Returns the last time at which this leader had responses from a majority or committed an entry.
   */
  public long lastSuccessAt() {
    return Math.max(followers.majorityRespondedAt(scheduler.now()), committedAt);
  }

  LogStatus status(long appliedIndex) {
    List<LogStatus.PeerStatus> peers = new ArrayList<>();
    for (SimCoordinator each : cluster.coordinators()) {
      if (each != host) {
        int index = each.index();
        long silentMillis =
            followers.nanosSinceResponse(index, scheduler.now()) / SimScheduler.MILLI;
        boolean isLeader = role == RaftRole.LEADER;
        peers.add(
            new LogStatus.PeerStatus(
                each.id(),
                each.id(),
                true,
                isLeader ? followers.match(index) : -1,
                isLeader ? silentMillis : -1));
      }
    }
    return new LogStatus(
        LogStatus.RaftRole.valueOf(role.name()),
        log.term(),
        leader == null ? "" : leader.id(),
        appliedIndex,
        commit,
        flushed(),
        peers);
  }
}
