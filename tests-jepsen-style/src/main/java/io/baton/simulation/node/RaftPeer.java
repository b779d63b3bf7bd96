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
 * <p>Entries are appended immediately and reach the disk slightly later. An entry is committed when a majority has synced it, but never before the leader itself has. A candidate runs a pre-vote before each election, and needs a log that is at least as up to date as those of a majority.
 */
public final class RaftPeer {
  private static final long ELECTION_MIN = 300 * SimScheduler.MILLI;
  private static final long ELECTION_SPREAD = 300 * SimScheduler.MILLI;
  private static final long HEARTBEAT = 120 * SimScheduler.MILLI;

  /**
   * A follower whose sync takes longer than this sends an interim response to show that it is alive.
   */
  private static final long SLOW_SYNC = 20 * SimScheduler.MILLI;

  /**
   * An entry that this node proposed and has not yet applied, with the time of the proposal.
   */
  private record Own(LogEntry entry, long at) {}

  private enum RaftRole {
    FOLLOWER,
    CANDIDATE,
    LEADER
  }

  private final SimulatedCluster world;
  private final SimScheduler scheduler;
  private final RandomGenerator random;
  private final SimCoordinator host;
  private final SimProcess life;
  private final RaftLog log;
  private final SimDisk disk;
  private final FollowerProgress followers;
  private final Alarm election;
  private final Alarm heartbeat;
  private final Alarm disked;
  private final ArrayDeque<Own> own = new ArrayDeque<>();
  private RaftRole role = RaftRole.FOLLOWER;
  private @Nullable SimCoordinator leader;
  private long commit;
  private long committedAt;
  private long committedThere;
  private long verified;
  private long heardAt;
  private long ballot;
  private int votes;

  RaftPeer(SimulatedCluster world, SimCoordinator host, RaftLog log, SimDisk disk, long appliedIndex) {
    this.world = world;
    this.scheduler = world.scheduler();
    this.random = world.random();
    this.host = host;
    this.life = host.life();
    this.log = log;
    this.disk = disk;
    this.commit = appliedIndex;
    this.verified = appliedIndex;
    this.followers = new FollowerProgress(world.coordinatorCount(), host.index());
    this.election = new Alarm(scheduler, () -> life.run(this::electionDue));
    this.heartbeat = new Alarm(scheduler, () -> life.run(this::beat));
    this.disked = new Alarm(scheduler, () -> life.run(this::synced));
    heard();
  }

  boolean leads() {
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
    long at = world.links().arrivalInOrder(host.index(), to.index());
    SimProcess there = to.life();
    if (at != SimLinks.LOST && there.alive()) {
      scheduler.at(at, () -> there.run(() -> message.accept(to.raft())));
    }
  }

  private void sendAll(Consumer<RaftPeer> message) {
    for (SimCoordinator each : world.coordinators()) {
      if (each != host) {
        send(each, message);
      }
    }
  }

  // ------------------------------------------------------------------ proposals

  /**
   * Appends a round if this node is the leader. Otherwise, reports the proposal as failed after a delay.
   */
  void propose(Round round) {
    if (role != RaftRole.LEADER) {
      fail(round.id());
      return;
    }
    LogEntry entry = new LogEntry(log.term(), log.last() + 1, round);
    own.add(new Own(entry, scheduler.now()));
    append(entry);
  }

  private void append(LogEntry entry) {
    log.append(entry);
    sync();
    for (SimCoordinator each : world.coordinators()) {
      if (each != host && !silent(each)) {
        replicate(each);
      }
    }
  }

  private void fail(RoundId round) {
    long delay = (1 + random.nextInt(300)) * SimScheduler.MILLI / 4;
    scheduler.after(delay, () -> life.run(() -> host.failed(round)));
  }

  // ------------------------------------------------------------------ the disk

  private long flushed() {
    return log.flushed(scheduler.now());
  }

  /**
   * Starts syncing the unsynced entries, unless a sync is in progress. A follower also schedules {@link #synced} for its completion.
   */
  private void sync() {
    if (flushed() < log.last() && !log.syncing()) {
      log.sync(disk.doneAt());
      if (role != RaftRole.LEADER) {
        disked.set(log.syncedAt());
      }
    }
  }

  private void synced() {
    if (role == RaftRole.LEADER) {
      advanceCommit();
    } else {
      commitKnown();
      acknowledge();
      sync();
    }
  }

  // ------------------------------------------------------------------ the leader

  private void replicate(SimCoordinator to) {
    int index = to.index();
    boolean silent = silent(to);
    long next = followers.next(index);
    if (next <= log.base() && !silent) {
      install(to);
      return;
    }
    long previous = Math.max(next - 1, log.base());
    List<LogEntry> entries = silent ? List.of() : log.from(next);
    followers.sent(index, next + entries.size() - 1, scheduler.now());
    long term = log.term();
    long previousTerm = log.term(previous);
    long committed = commit;
    send(to, p -> p.appended(host, term, previous, previousTerm, entries, committed));
  }

  private boolean silent(SimCoordinator peer) {
    return followers.silent(peer.index(), scheduler.now());
  }

  private void install(SimCoordinator to) {
    SimCoordinator.Snapshot snapshot = host.snapshot();
    followers.sent(to.index(), snapshot.index(), scheduler.now());
    long term = log.term();
    send(to, p -> p.installed(host, term, snapshot));
  }

  private void beat() {
    if (role != RaftRole.LEADER) {
      return;
    }
    long now = scheduler.now();
    for (SimCoordinator each : world.coordinators()) {
      if (each != host && followers.wantsHeartbeat(each.index(), now, HEARTBEAT / 2)) {
        replicate(each);
      }
    }
    if (followers.answer(now)) {
      heartbeat.set(now + HEARTBEAT);
    } else {
      follow(log.term(), null);
    }
  }

  private void answered(SimCoordinator from, long term, boolean taken, long onDisk, long inMemory) {
    if (stale(term)) {
      return;
    }
    followers.heard(from.index(), scheduler.now());
    if (taken) {
      followers.took(from.index(), onDisk, inMemory);
      advanceCommit();
    } else {
      followers.goBack(from.index(), Math.min(inMemory, log.last()));
      replicate(from);
    }
  }

  /**
   * Returns whether the leader must ignore a response with this term. A later term also makes the leader step down.
   */
  private boolean stale(long term) {
    if (term > log.term()) {
      follow(term, null);
    }
    return role != RaftRole.LEADER || term < log.term();
  }

  private void advanceCommit() {
    long others = followers.synced(flushed());
    long reached = Math.min(others, flushed());
    sync();
    if (log.syncing() && (others > reached || others == log.flushed(scheduler.now()))) {
      disked.set(log.syncedAt());
    }
    if (reached > commit && log.term(reached) == log.term()) {
      commit = reached;
      committedAt = scheduler.now();
      host.applyCommitted();
    }
  }

  /**
   * Stops tracking the proposals up to the given index, which have been applied and can no longer fail.
   */
  void applied(long index) {
    while (!own.isEmpty() && own.peek().entry.index() <= index) {
      own.remove();
    }
  }

  // ------------------------------------------------------------------ the follower

  private void appended(
      SimCoordinator from,
      long term,
      long previous,
      long previousTerm,
      List<LogEntry> entries,
      long committed) {
    if (!obey(from, term)) {
      return;
    }
    if (!log.has(previous, previousTerm)) {
      long hint = Math.max(commit, Math.min(log.last(), previous - 1));
      long current = log.term();
      send(from, p -> p.answered(host, current, false, flushed(), hint));
      return;
    }
    entries.forEach(entry -> world.covered(CoverageCase.TAIL_OVERWRITTEN, log.take(entry)));
    verified = Math.max(verified, previous + entries.size());
    committedThere = Math.max(committedThere, committed);
    commitKnown();
    sync();
    if (entries.isEmpty() || log.syncedAt() - scheduler.now() > SLOW_SYNC) {
      acknowledge();
    }
  }

  /**
   * Returns whether the sender is the leader of the current term or a later one, and follows the sender if so. Rejects the request otherwise.
   */
  private boolean obey(SimCoordinator from, long term) {
    if (term < log.term()) {
      long current = log.term();
      send(from, p -> p.answered(host, current, false, 0, 0));
      return false;
    }
    if (term > log.term() || leader != from) {
      follow(term, from);
    }
    heard();
    return true;
  }

  /**
   * Advances the follower's commit index. As on the leader, it never passes the entries on the local disk.
   */
  private void commitKnown() {
    long known = Math.min(committedThere, Math.min(verified, flushed()));
    if (known > commit) {
      commit = known;
      host.applySoon();
    }
  }

  private void acknowledge() {
    SimCoordinator to = leader;
    if (to != null && to != host) {
      long term = log.term();
      long onDisk = Math.min(flushed(), verified);
      long inMemory = verified;
      send(to, p -> p.answered(host, term, true, onDisk, inMemory));
    }
  }

  private void installed(SimCoordinator from, long term, SimCoordinator.Snapshot snapshot) {
    if (!obey(from, term)) {
      return;
    }
    if (snapshot.index() > commit) {
      log.reset(snapshot.index(), snapshot.term());
      commit = snapshot.index();
      verified = commit;
      host.install(snapshot);
    }
    acknowledge();
  }

  // ------------------------------------------------------------------ elections

  private void heard() {
    heardAt = scheduler.now();
    election.set(heardAt + ELECTION_MIN + (long) (random.nextDouble() * ELECTION_SPREAD));
  }

  private void electionDue() {
    if (role != RaftRole.LEADER) {
      campaign(true);
    }
  }

  /**
   * Starts a pre-vote or an election. The pre-vote keeps a node that cannot win from disrupting a healthy leader.
   */
  private void campaign(boolean question) {
    if (!question) {
      log.enter(log.term() + 1);
      log.vote(host.index());
      role = RaftRole.CANDIDATE;
      lead(null);
    }
    votes = 1;
    long mine = ++ballot;
    long term = question ? log.term() + 1 : log.term();
    long last = log.last();
    long lastTerm = log.lastTerm();
    election.set(scheduler.now() + ELECTION_MIN + (long) (random.nextDouble() * ELECTION_SPREAD));
    sendAll(p -> p.asked(host, question, mine, term, last, lastTerm));
  }

  private void asked(
      SimCoordinator by, boolean question, long number, long term, long last, long lastTerm) {
    boolean upToDate =
        lastTerm > log.lastTerm() || (lastTerm == log.lastTerm() && last >= log.last());
    boolean content = role == RaftRole.LEADER || scheduler.now() - heardAt < ELECTION_MIN;
    if (!question && term > log.term()) {
      follow(term, null);
    }
    boolean granted =
        upToDate
            && (question
                ? term > log.term() && !content
                : term == log.term() && role == RaftRole.FOLLOWER && log.vote(by.index()));
    if (granted && !question) {
      heard();
    }
    long current = log.term();
    send(by, p -> p.voted(question, number, current, granted));
  }

  private void voted(boolean question, long number, long term, boolean granted) {
    if (term > log.term()) {
      follow(term, null);
    } else if (granted
        && number == ballot
        && role != RaftRole.LEADER
        && ++votes == followers.majority()) {
      if (question) {
        campaign(false);
      } else {
        win();
      }
    }
  }

  private void win() {
    ballot++;
    role = RaftRole.LEADER;
    long now = scheduler.now();
    followers.begin(log.last(), now);
    LogEntry first = new LogEntry(log.term(), log.last() + 1, null);
    host.readyAt(first.index(), log.term());
    lead(host);
    world.leaderChanged(host);
    append(first);
    heartbeat.set(now + HEARTBEAT);
  }

  /**
   * Becomes a follower in the given term. The leader is null if it is not yet known.
   */
  private void follow(long term, @Nullable SimCoordinator to) {
    boolean led = role == RaftRole.LEADER;
    if (term > log.term() || to != null) {
      verified = commit;
    }
    log.enter(term);
    role = RaftRole.FOLLOWER;
    ballot++;
    if (led) {
      own.forEach(each -> fail(idOf(each.entry)));
      own.clear();
      heard();
    }
    lead(to);
    if (led) {
      host.renounce();
    }
  }

  private static RoundId idOf(LogEntry entry) {
    Round round = entry.round();
    if (round == null) {
      throw new IllegalStateException("a pending proposal has no round: " + entry);
    }
    return round.id();
  }

  private void lead(@Nullable SimCoordinator next) {
    if (leader != next) {
      leader = next;
      host.learnLeader(log.term(), next == null ? "" : next.id());
    }
  }

  /**
   * Steps down, and delays this node's next election so that another node is likely to win.
   */
  public void stepDown() {
    if (role == RaftRole.LEADER) {
      follow(log.term(), null);
      election.set(scheduler.now() + 2 * (ELECTION_MIN + ELECTION_SPREAD));
    }
  }

  /**
   * Transfers leadership to the most up-to-date follower that is responding.
   */
  public void transfer() {
    SimCoordinator best = null;
    for (SimCoordinator each : world.coordinators()) {
      if (each != host && !silent(each)) {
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
   * Returns the age in nanoseconds of the oldest round that this node proposed and has not applied, or 0 if there is none.
   */
  public long oldestInFlight() {
    Own oldest = own.peek();
    return oldest == null ? 0 : scheduler.now() - oldest.at;
  }

  /**
   * Returns the last time at which this leader had responses from a majority or committed an entry.
   */
  public long lastSuccessAt() {
    return Math.max(followers.majorityHeardAt(scheduler.now()), committedAt);
  }

  LogStatus status(long appliedIndex) {
    List<LogStatus.LogCopy> peers = new ArrayList<>();
    for (SimCoordinator each : world.coordinators()) {
      if (each != host) {
        int index = each.index();
        long silentMillis = followers.silence(index, scheduler.now()) / SimScheduler.MILLI;
        boolean leads = role == RaftRole.LEADER;
        peers.add(
            new LogStatus.LogCopy(
                each.id(),
                each.id(),
                true,
                leads ? followers.match(index) : -1,
                leads ? silentMillis : -1));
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
