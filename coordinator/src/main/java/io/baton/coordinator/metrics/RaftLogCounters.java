package io.baton.coordinator.metrics;

import io.baton.coordinator.service.LogListener;
import io.baton.coordinator.service.LogStatus;
import io.baton.coordinator.service.ReplicatedLog;
import io.baton.coordinator.service.Ticker;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundId;
import io.baton.metrics.DurationRecorder;
import io.baton.metrics.HistogramBuckets;
import io.baton.metrics.MeterGroup;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts and times what passes between a node and its log. Only the rounds that this process has
 * proposed count, so what a start replays does not. The core thread writes, any thread reads.
 */
public final class RaftLogCounters {
  private static final int KEPT = 1_024;

  private final Ticker ticker;
  private final Map<RoundId, Long> proposedNanos = new HashMap<>();
  private final DurationRecorder rounds = new DurationRecorder(KEPT);
  private final DurationRecorder applications = new DurationRecorder(KEPT);
  private final DurationRecorder syncs = new DurationRecorder(KEPT);
  private final AtomicLong applied = new AtomicLong();
  private final AtomicLong failed = new AtomicLong();
  private final AtomicLong renewals = new AtomicLong();
  private final AtomicLong commands = new AtomicLong();
  private final AtomicLong elections = new AtomicLong();
  private long ledTerm;
  private boolean leading;

  /** Nothing has passed yet. */
  public RaftLogCounters(Ticker ticker) {
    this.ticker = ticker;
  }

  /** The log for the node to propose to. */
  public ReplicatedLog counting(ReplicatedLog log) {
    return new Proposals(log);
  }

  /** The listener for the log to tell. */
  public LogListener counting(LogListener node) {
    return new Outcomes(node);
  }

  /** The log has waited that long for its disk. Any thread. */
  public void synced(long nanos) {
    syncs.record(nanos);
  }

  /** Whether this coordinator leads, and has applied all of earlier terms. Core thread. */
  boolean leading() {
    return leading;
  }

  void describe(MeterGroup meters) {
    meters.counter(
        "baton_raft_elections_total",
        "Leaders that this coordinator has seen elected, after the first that it knew.",
        elections::get);
    meters.histogram(
        "baton_raft_fsync_seconds",
        "How long the log waited for its disk.",
        HistogramBuckets.QUICK,
        syncs);
    String ofRounds = "Rounds that this coordinator has proposed, by what came of them.";
    meters.counter("baton_rounds_total", ofRounds, applied::get, "result", "applied");
    meters.counter("baton_rounds_total", ofRounds, failed::get, "result", "failed");
    meters.histogram(
        "baton_round_commit_seconds",
        "From the proposal of a round until it is committed, and its turn has come.",
        HistogramBuckets.QUICK,
        rounds);
    meters.histogram(
        "baton_round_apply_seconds",
        "How long the leader's core thread took to apply a round and to answer.",
        HistogramBuckets.QUICK,
        applications);
    meters.counter("baton_renewals_total", "Renewals in this coordinator's rounds.", renewals::get);
    meters.counter("baton_commands_total", "Commands in this coordinator's rounds.", commands::get);
  }

  private final class Proposals implements ReplicatedLog {
    private final ReplicatedLog log;

    Proposals(ReplicatedLog log) {
      this.log = log;
    }

    @Override
    public void propose(Round round) {
      proposedNanos.put(round.id(), ticker.nanos());
      log.propose(round);
    }

    @Override
    public LogStatus status() {
      return log.status();
    }

    @Override
    public OptionalLong committedByLeader() {
      return log.committedByLeader();
    }

    @Override
    public void stepDown(String why) {
      log.stepDown(why);
    }

    @Override
    public void transferLeadership(String why) {
      log.transferLeadership(why);
    }
  }

  private final class Outcomes implements LogListener {
    private final LogListener node;

    Outcomes(LogListener node) {
      this.node = node;
    }

    @Override
    public void applied(long term, long index, Round round) {
      Long proposed = proposedNanos.remove(round.id());
      long begun = ticker.nanos();
      node.applied(term, index, round);
      if (proposed != null) {
        applications.record(ticker.nanos() - begun);
        rounds.record(begun - proposed);
        applied.incrementAndGet();
        renewals.addAndGet(round.renewals().size());
        commands.addAndGet(round.requests().size());
      }
    }

    @Override
    public void appliedOwn(long term, long index) {
      node.appliedOwn(term, index);
    }

    @Override
    public void proposalFailed(RoundId round) {
      if (proposedNanos.remove(round) != null) {
        failed.incrementAndGet();
      }
      node.proposalFailed(round);
    }

    @Override
    public void ready(long term) {
      ledIn(term);
      leading = true;
      node.ready(term);
    }

    @Override
    public void notLeader() {
      leading = false;
      failed.addAndGet(proposedNanos.size());
      proposedNanos.clear();
      node.notLeader();
    }

    @Override
    public void leaderChanged(long term, String leaderId) {
      if (!leaderId.isEmpty()) {
        ledIn(term);
      }
      node.leaderChanged(term, leaderId);
    }

    @Override
    public void stateReplaced(ClusterState state) {
      node.stateReplaced(state);
    }

    private void ledIn(long term) {
      if (ledTerm != 0 && term > ledTerm) {
        elections.incrementAndGet();
      }
      ledTerm = Math.max(ledTerm, term);
    }
  }
}
