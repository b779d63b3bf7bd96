package io.baton.coordinator.raft.voters;

import io.baton.coordinator.raft.LeadershipTransfer;
import io.baton.coordinator.raft.RaftConfig;
import io.baton.coordinator.raft.RatisLog;
import io.baton.coordinator.raft.fitness.AvoidancePacing;
import io.baton.coordinator.raft.fitness.Fitness;
import io.baton.coordinator.raft.peer.PeerClients;
import io.baton.coordinator.service.VoterChanges.MembershipException;
import io.baton.coordinator.state.command.Outcome.Code;
import io.baton.coordinator.task.DaemonThreads;
import io.baton.coordinator.task.PeriodicTask;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands leadership on as soon as a fitter coordinator can take it: if {@code node.avoid-leadership}
 * is set, or if this coordinator's disk is full, slow, stalled or failing. The coordinator still
 * campaigns, because it may be the only survivor with the latest entries.
 *
 * <p>Ratis's peer priorities are not used, because they are replicated, and this concerns one
 * machine.
 */
public final class LeadershipAvoidance implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LeadershipAvoidance.class);
  private static final long CHECK_MILLIS = 1_000;
  private static final long CHECK_MILLIS_IF_CONFIGURED = 100;

  private final RatisLog log;
  private final PeerClients peers;
  private final LeadershipTransfer transfer;
  private final AvoidancePacing pacing = new AvoidancePacing(System.nanoTime());
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("raft-avoid-leadership"));
  private String lastFailure = "";

  /** Starts checking. The Raft log must already be started. */
  public LeadershipAvoidance(RaftConfig config, RatisLog log, PeerClients peers) {
    this.log = log;
    this.peers = peers;
    this.transfer = new LeadershipTransfer(config, log, peers);
    long millis =
        config.preferences().avoidLeadership() ? CHECK_MILLIS_IF_CONFIGURED : CHECK_MILLIS;
    PeriodicTask.start(thread, 0, millis, this::check);
  }

  private void check() {
    long now = System.nanoTime();
    Fitness own = peers.ownFitness();
    if (pacing.isDue(own, now) && log.division().getInfo().isLeaderReady()) {
      own.impediment().ifPresent(why -> handOver(own, "this coordinator " + why, now));
    }
  }

  private void handOver(Fitness own, String reason, long now) {
    try {
      transfer.relieve(own, reason);
      pacing.onTransferred(now);
      lastFailure = "";
    } catch (MembershipException e) {
      boolean repeated = e.rejection().message().equals(lastFailure);
      lastFailure = e.rejection().message();
      if (!repeated) {
        LOG.info("remaining the leader although {}: {}", reason, lastFailure);
      }
      if (e.rejection().code() == Code.CONFLICT) {
        pacing.onElectionLost(now);
      } else if (repeated) {
        pacing.onNoSuccessor(now);
      }
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
