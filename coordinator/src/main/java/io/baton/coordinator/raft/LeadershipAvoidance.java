package io.baton.coordinator.raft;

import io.baton.coordinator.service.VoterChanges.MembershipException;
import io.baton.coordinator.state.command.Outcome.Code;
import io.baton.coordinator.state.model.Actor;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements {@code node.avoid-leadership}: hands leadership on as soon as another coordinator can
 * take it. The coordinator still campaigns, because it may be the only survivor with the latest
 * entries.
 */
public final class LeadershipAvoidance implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LeadershipAvoidance.class);
  private static final Actor ACTOR = new Actor("node.avoid-leadership", "");
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

  /** A failed transfer pauses writes for an election timeout. */
  private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

  /**
   * Each new leader restarts the lease timers. If leadership kept returning from a faulty peer, and
   * was handed back at once, no lease would ever expire.
   */
  private static final Duration COOL_DOWN = Duration.ofSeconds(60);

  private final RatisLog log;
  private final LeadershipTransfer transfer;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("raft-avoid-leadership"));
  private long nextAttemptNanos = System.nanoTime();
  private long lastTransferNanos = System.nanoTime() - COOL_DOWN.toNanos();
  private String lastFailure = "";

  /** Starts if the setting is on. The Raft log must already be started. */
  public LeadershipAvoidance(RaftConfig config, RatisLog log, PeerClients peers) {
    this.log = log;
    this.transfer = new LeadershipTransfer(config, log, peers);
    if (config.preferences().avoidLeadership()) {
      var unused =
          thread.scheduleWithFixedDelay(
              this::check, 0, CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  private void check() {
    long now = System.nanoTime();
    if (now - nextAttemptNanos < 0 || !log.division().getInfo().isLeaderReady()) {
      return;
    }
    try {
      transfer.run("", ACTOR);
      if (now - lastTransferNanos < COOL_DOWN.toNanos()) {
        nextAttemptNanos = now + COOL_DOWN.toNanos();
      }
      lastTransferNanos = now;
      lastFailure = "";
    } catch (MembershipException e) {
      boolean repeated = e.rejection().message().equals(lastFailure);
      lastFailure = e.rejection().message();
      if (!repeated) {
        LOG.info("remaining the leader despite node.avoid-leadership: {}", lastFailure);
      }
      if (repeated || e.rejection().code() == Code.CONFLICT) {
        nextAttemptNanos = now + RETRY_DELAY.toNanos();
      }
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
