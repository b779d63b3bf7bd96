package io.baton.simulation.node;

import io.baton.coordinator.service.port.LogStatus;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundId;
import io.baton.simulation.CoverageCase;
import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.Alarm;
import io.baton.simulation.platform.SimDisk;
import io.baton.simulation.platform.SimProcess;
import io.baton.simulation.platform.SimScheduler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A Raft node that models the behavior of Ratis, for one run of a coordinator process.
 *
 * <p>Entries are appended immediately and reach the disk slightly later. An entry is committed when
 * a majority has synced it, but never before the leader itself has. A candidate runs a pre-vote
 * before each election, and needs a log that is at least as up to date as those of a majority. A
 * node votes only if its configuration contains both itself and the candidate.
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

  /**
   * The two ends of a request. As with an RPC, the caller attributes the response to the voter that
   * it addressed, whichever disk has responded.
   */
  private record Call(Voter from, Voter to) {}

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
  private final SimDirectory directory;
  private final RaftLog log;
  private final SimDisk disk;
  private final FollowerProgress followers;
  private final VoterSwap swap;
  private final Set<Voter> votes = new HashSet<>();
  private final Alarm election;
  private final Alarm heartbeat;
  private final Alarm syncAlarm;
  private final ArrayDeque<Proposal> proposals = new ArrayDeque<>();
  private RaftRole role = RaftRole.FOLLOWER;
  private @Nullable SimCoordinator leader;
  private long commit;
  private long leaderCommit;
  private long verifiedIndex;
  private long lastContactAt;
  private long ballot;
  private long sampledAt;
  private long lastCommitNanos;
  private long paceNanos;
  private @Nullable Call leaderCall;

  RaftPeer(
      SimulatedCluster cluster,
      SimCoordinator host,
      SimDirectory directory,
      SimDisk disk,
      long appliedIndex) {
    this.cluster = cluster;
    this.scheduler = cluster.scheduler();
    this.random = cluster.random();
    this.host = host;
    this.process = host.process();
    this.directory = directory;
    this.log = directory.log();
    this.disk = disk;
    // An RPC's response dies with its caller, so a restarted node must not reuse ballot numbers.
    this.ballot = scheduler.now();
    this.commit = appliedIndex;
    this.verifiedIndex = appliedIndex;
    this.followers = new FollowerProgress(directory);
    this.swap = new VoterSwap(log, followers);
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

  public @Nullable SimCoordinator leader() {
    return leader;
  }

  // ------------------------------------------------------------------ messages

  private void send(Voter to, Consumer<RaftPeer> message) {
    SimCoordinator receiver = coordinator(to);
    host.send(
        receiver,
        () -> {
          if (receiver.directory().serves(to)) {
            message.accept(receiver.raft());
          } else {
            cluster.recordCase(CoverageCase.WRONG_RECIPIENT, !receiver.directory().isEmpty());
          }
        });
  }

  private void request(Voter to, BiConsumer<RaftPeer, Call> message) {
    Call call = new Call(directory.voter(), to);
    send(to, p -> message.accept(p, call));
  }

  private void respond(Call call, Consumer<RaftPeer> message) {
    cluster.raft().onResponse(call.to(), directory);
    send(call.from(), message);
  }

  private SimCoordinator coordinator(Voter voter) {
    return cluster.coordinators().get(voter.address());
  }

  private boolean isOther(Voter voter) {
    return voter.address() != host.index();
  }

  // ------------------------------------------------------------------ membership

  /** Returns the voters if this node is the leader and no change is in progress, or else null. */
  @Nullable VoterSet committedVoters() {
    return isLeader() && !swap.isInProgress(commit) ? log.voters() : null;
  }

  /** Replaces a voter, if the voters are still as expected. Runs {@code then} only on success. */
  void swapVoter(VoterSet expected, Voter incoming, Runnable then) {
    if (expected.equals(committedVoters())) {
      swap.begin(incoming, scheduler.now(), then);
    }
  }

  /** Returns the number of responding voters, including this leader, without the given one. */
  int respondingWithout(Voter excluded) {
    return 1
        + (int)
            log.voters().current().stream()
                .filter(each -> isOther(each) && !each.equals(excluded) && !isSilent(each))
                .count();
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
    LogEntry entry = new LogEntry(log.term(), log.last() + 1, round, null);
    proposals.add(new Proposal(entry, scheduler.now()));
    append(entry);
  }

  private void append(LogEntry entry) {
    log.append(entry);
    sync();
    for (Voter each : swap.peers()) {
      if (isOther(each) && !isSilent(each)) {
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
   * Starts syncing the unsynced entries, unless a sync is in progress. A follower, or a leader
   * without followers, also schedules {@link #onSynced} for its completion.
   */
  private void sync() {
    if (flushed() < log.last() && !log.syncing()) {
      log.startSync(disk.nextSyncDoneAt());
      if (role != RaftRole.LEADER || cluster.coordinatorCount() == 1) {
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

  private void replicate(Voter to) {
    boolean isSilent = isSilent(to);
    long next = followers.next(to);
    if (next <= log.base() && !isSilent) {
      sendSnapshot(to);
      return;
    }
    long previous = Math.max(next - 1, log.base());
    List<LogEntry> entries = isSilent ? List.of() : log.batchFrom(next);
    followers.onSent(to, next + entries.size() - 1, scheduler.now());
    long term = log.term();
    long previousTerm = log.term(previous);
    long committed = commit;
    request(
        to, (p, call) -> p.onAppendRequest(call, term, previous, previousTerm, entries, committed));
  }

  private boolean isSilent(Voter peer) {
    return followers.isSilent(peer, scheduler.now());
  }

  private void sendSnapshot(Voter to) {
    SimCoordinator.Snapshot snapshot = directory.snapshot();
    VoterSet voters = log.votersAt(snapshot.index());
    followers.onSent(to, snapshot.index(), scheduler.now());
    long term = log.term();
    request(to, (p, call) -> p.onInstallSnapshot(call, term, snapshot, voters));
  }

  private void sendHeartbeats() {
    if (role != RaftRole.LEADER) {
      return;
    }
    long now = scheduler.now();
    for (Voter each : swap.peers()) {
      if (isOther(each) && followers.isHeartbeatDue(each, now, HEARTBEAT / 2)) {
        replicate(each);
      }
    }
    if (followers.hasQuorum(now, 2 * host.cpuShortage().extensionNanos())) {
      heartbeat.set(now + HEARTBEAT);
    } else {
      becomeFollower(log.term(), null);
    }
  }

  private void onAppendResponse(
      Voter from, long term, boolean accepted, long onDisk, long inMemory) {
    if (isStale(term)) {
      return;
    }
    followers.onResponse(from, scheduler.now());
    if (accepted) {
      followers.onAccepted(from, onDisk, inMemory);
      advanceCommit();
    } else {
      followers.rewind(from, Math.min(inMemory, log.last()));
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
      cluster.raft().onCommit(directory, commit, each -> followers.match(each) >= reached);
      host.applyCommitted();
    }
    VoterSet next = swap.advance(commit, scheduler.now());
    if (next != null) {
      append(new LogEntry(log.term(), next.index(), null, next));
      cluster.diskLosses().onRejoinStep(host);
    }
  }

  /**
   * Stops tracking the proposals up to the given index, which have been applied and can no longer
   * fail.
   */
  void onApplied(long index) {
    while (!proposals.isEmpty() && proposals.peek().entry.index() <= index) {
      long proposedAt = proposals.remove().at;
      if (proposedAt >= sampledAt) {
        sampledAt = scheduler.now();
        paceNanos = Math.min(lastCommitNanos, sampledAt - proposedAt);
        lastCommitNanos = sampledAt - proposedAt;
      }
    }
  }

  // ------------------------------------------------------------------ the follower

  private void onAppendRequest(
      Call call,
      long term,
      long previous,
      long previousTerm,
      List<LogEntry> entries,
      long committed) {
    if (!acceptLeader(call, term)) {
      return;
    }
    if (!log.contains(previous, previousTerm)) {
      long hint = Math.max(commit, Math.min(log.last(), previous - 1));
      long current = log.term();
      respond(call, p -> p.onAppendResponse(call.to(), current, false, flushed(), hint));
      return;
    }
    entries.forEach(host.voter()::beforeAppend);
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
  private boolean acceptLeader(Call call, long term) {
    if (term < log.term()) {
      long current = log.term();
      respond(call, p -> p.onAppendResponse(call.to(), current, false, 0, 0));
      return false;
    }
    leaderCall = call;
    SimCoordinator from = coordinator(call.from());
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
    Call call = leaderCall;
    if (call != null && leader != null && leader != host) {
      long term = log.term();
      long onDisk = Math.min(flushed(), verifiedIndex);
      long inMemory = verifiedIndex;
      respond(call, p -> p.onAppendResponse(call.to(), term, true, onDisk, inMemory));
    }
  }

  private void onInstallSnapshot(
      Call call, long term, SimCoordinator.Snapshot snapshot, VoterSet voters) {
    if (!acceptLeader(call, term)) {
      return;
    }
    if (snapshot.index() > commit) {
      log.reset(snapshot.index(), snapshot.term(), voters);
      commit = snapshot.index();
      verifiedIndex = commit;
      host.install(snapshot);
    }
    acknowledge();
  }

  // ------------------------------------------------------------------ elections

  private void resetElectionTimer() {
    lastContactAt = scheduler.now();
    election.set(lastContactAt + randomElectionTimeout());
  }

  private long randomElectionTimeout() {
    long extension = host.cpuShortage().extensionNanos();
    return ELECTION_MIN + extension + (long) (random.nextDouble() * (ELECTION_SPREAD + extension));
  }

  private void onElectionTimeout() {
    if (role != RaftRole.LEADER) {
      campaign(true);
    }
  }

  /**
   * Starts a pre-vote or an election. The pre-vote keeps a node that cannot win from disrupting a
   * healthy leader. As in Ratis, both make the node forget its leader.
   */
  private void campaign(boolean preVote) {
    if (!directory.serves(log.voters().current().get(host.index()))) {
      return;
    }
    if (!preVote) {
      log.advanceTerm(log.term() + 1);
      log.vote(directory.voter());
      role = RaftRole.CANDIDATE;
    }
    setLeader(null);
    votes.clear();
    votes.add(directory.voter());
    long ballotNumber = ++ballot;
    long term = preVote ? log.term() + 1 : log.term();
    long last = log.last();
    long lastTerm = log.lastTerm();
    election.set(scheduler.now() + randomElectionTimeout());
    for (Voter each : log.voters().all()) {
      if (isOther(each)) {
        request(
            each, (p, call) -> p.onVoteRequest(call, preVote, ballotNumber, term, last, lastTerm));
      }
    }
    countVotes(preVote);
  }

  private void onVoteRequest(
      Call call, boolean preVote, long number, long term, long last, long lastTerm) {
    if (!log.voters().current().contains(call.from())
        || !log.voters().all().contains(directory.voter())) {
      return;
    }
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
                : term == log.term() && role == RaftRole.FOLLOWER && log.vote(call.from()));
    if (granted && !preVote) {
      resetElectionTimer();
    }
    long current = log.term();
    respond(call, p -> p.onVoteResponse(call.to(), preVote, number, current, granted));
  }

  private void onVoteResponse(
      Voter from, boolean preVote, long number, long term, boolean granted) {
    if (term > log.term()) {
      becomeFollower(term, null);
    } else if (granted && number == ballot && role != RaftRole.LEADER && votes.add(from)) {
      countVotes(preVote);
    }
  }

  private void countVotes(boolean preVote) {
    if (log.voters().isQuorum(votes)) {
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
    cluster.raft().onElected(directory, votes);
    log.voters().all().forEach(each -> followers.reset(each, now));
    LogEntry first = new LogEntry(log.term(), log.last() + 1, null, null);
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
      swap.abandon();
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
    Voter best = null;
    for (Voter each : log.voters().current()) {
      if (isOther(each) && !isSilent(each)) {
        boolean better = best == null || followers.match(each) > followers.match(best);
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

  /** Returns the shorter of the last two commit times that did not overlap. */
  public long paceNanos() {
    return paceNanos;
  }

  LogStatus status(long appliedIndex) {
    List<LogStatus.PeerStatus> peers = new ArrayList<>();
    for (Voter each : log.voters().current()) {
      if (isOther(each)) {
        String id = coordinator(each).id();
        boolean isLeader = role == RaftRole.LEADER;
        peers.add(
            new LogStatus.PeerStatus(
                id,
                id,
                true,
                isLeader ? followers.match(each) : -1,
                isLeader ? silentMillis(each) : -1,
                false));
      }
    }
    return new LogStatus(
        LogStatus.RaftRole.valueOf(role.name()),
        log.term(),
        leader == null ? "" : leader.id(),
        appliedIndex,
        log.term(appliedIndex),
        Math.max(commit, leaderCommit),
        flushed(),
        peers,
        role == RaftRole.LEADER
            ? log.voters().previous().stream().map(this::silentMillis).toList()
            : List.of(),
        Map.of());
  }

  private long silentMillis(Voter voter) {
    return voter.equals(directory.voter())
        ? 0
        : followers.nanosSinceResponse(voter, scheduler.now()) / SimScheduler.MILLI;
  }
}
