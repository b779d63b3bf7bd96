package io.baton.coordinator.raft.voters;

import io.baton.coordinator.raft.RaftPeers;
import io.baton.coordinator.raft.RatisLog;
import io.baton.coordinator.raft.peer.PeerClients;
import io.baton.coordinator.service.level.LevelSupport;
import io.baton.coordinator.service.level.LevelSurvey;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.coordinator.task.DaemonThreads;
import io.baton.internal.v1.Phase;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Asks each voter for its description, on a thread of its own because that call blocks. */
public final class RatisLevelSurvey implements LevelSurvey {
  private final long startedNanos = System.nanoTime();
  private final String self;
  private final RatisLog log;
  private final PeerClients peers;
  private final Executor core;

  /** Creates the survey of the coordinator {@code self}, which replies on the core thread. */
  public RatisLevelSurvey(String self, RatisLog log, PeerClients peers, Executor core) {
    this.self = self;
    this.log = log;
    this.peers = peers;
    this.core = core;
  }

  @Override
  public void ask(String voter, Consumer<LevelSupport> reply) {
    if (voter.equals(self)) {
      long uptimeMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNanos);
      reply.accept(new LevelSupport(FeatureLevel.LATEST, uptimeMillis));
    } else {
      DaemonThreads.named("raft-survey").newThread(() -> askPeer(voter, reply)).start();
    }
  }

  /** A voter that has lost its disk cannot make up for an older one that stops at the raise. */
  private void askPeer(String voter, Consumer<LevelSupport> reply) {
    LevelSupport support = LevelSupport.NONE;
    try {
      support =
          RaftPeers.find(log.voters(), voter)
              .flatMap(peer -> peers.describe(voter, peer.getClientAddress()))
              .filter(peer -> peer.getPhase() != Phase.PHASE_EMPTY)
              .map(peer -> new LevelSupport(peer.getLevel(), peer.getUptimeMillis()))
              .orElse(LevelSupport.NONE);
    } finally {
      LevelSupport result = support;
      core.execute(() -> reply.accept(result));
    }
  }
}
