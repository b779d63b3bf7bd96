package io.baton.coordinator.raft;

import static io.baton.coordinator.raft.voters.MembershipSteps.rejection;

import io.baton.coordinator.raft.fitness.Fitness;
import io.baton.coordinator.raft.peer.PeerClients;
import io.baton.coordinator.raft.voters.MembershipSteps;
import io.baton.coordinator.service.VoterChanges.MembershipException;
import io.baton.coordinator.service.port.LogStatus.PeerStatus;
import io.baton.coordinator.state.command.Outcome.Code;
import io.baton.coordinator.state.model.Actor;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.apache.ratis.protocol.RaftPeer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Transfers leadership to a voter that is able and willing to lead, and waits for the result. */
public record LeadershipTransfer(RaftConfig config, RatisLog log, PeerClients peers) {
  private static final Logger LOG = LoggerFactory.getLogger(LeadershipTransfer.class);

  /** Writes pause while the successor catches up, so it must not be far behind. */
  private static final long MAX_LAG_ENTRIES = 200;

  private static final long POLL_MILLIS = 10;
  private static final int ELECTIONS_TO_WAIT = 10;

  /** Transfers leadership to the named voter, or to the best one if the name is empty. */
  public void run(String target, Actor actor) throws MembershipException {
    if (target.equals(config.self())) {
      return;
    }
    Fitness own = peers.ownFitness();
    transfer(
        choose(target, peer -> peer.obstacleToTransferFrom(own)),
        target,
        "requested by " + actor.name() + (actor.reason().isEmpty() ? "" : ": " + actor.reason()));
  }

  /** Transfers leadership to the best voter that is fitter than this coordinator. */
  public void relieve(Fitness own, String reason) throws MembershipException {
    transfer(choose("", peer -> peer.obstacleToRelieving(own)), "", "because " + reason);
  }

  private void transfer(RaftPeer successor, String target, String reason)
      throws MembershipException {
    String name = RaftPeers.name(successor.getId());
    LOG.info("transferring leadership to {}, {}", name, reason);
    // Ratis also reports a failure if the successor wins just after the timeout.
    var _ = MembershipSteps.await(log.transfer(successor.getId()));
    String leader = awaitLeader();
    boolean moved = !leader.isEmpty() && !leader.equals(config.self());
    if (!moved || (!target.isEmpty() && !leader.equals(target))) {
      throw rejection(
          Code.CONFLICT,
          "to",
          name + " did not win the election; check baton coordinator list, and retry");
    }
  }

  private RaftPeer choose(String target, Function<Fitness, Optional<String>> unfit)
      throws MembershipException {
    List<RaftPeer> voters = log.voters();
    if (!target.isEmpty() && RaftPeers.find(voters, target).isEmpty()) {
      throw rejection(Code.NOT_FOUND, "to", "coordinator " + target + " is not a voter");
    }
    long committed = log.status().committedIndex();
    NavigableSet<String> obstacles = new TreeSet<>();
    for (PeerStatus peer : log.successors()) {
      Optional<RaftPeer> voter = RaftPeers.find(voters, peer.id());
      if (voter.isPresent() && (target.isEmpty() || target.equals(peer.id()))) {
        Optional<String> obstacle = obstacle(peer, voter.get(), committed, unfit);
        if (obstacle.isEmpty()) {
          return voter.get();
        }
        obstacles.add(peer.id() + " " + obstacle.get());
      }
    }
    String why =
        obstacles.isEmpty() ? "there is no other coordinator" : String.join(", ", obstacles);
    throw rejection(Code.PRECONDITION, "to", "cannot transfer leadership: " + why);
  }

  private Optional<String> obstacle(
      PeerStatus peer, RaftPeer voter, long committed, Function<Fitness, Optional<String>> unfit) {
    if (!SuccessorRanking.isResponding(peer, config.elections())
        || peers.describe(peer.id(), voter.getClientAddress()).isEmpty()) {
      return Optional.of("does not respond");
    }
    Optional<String> unfitness = unfit.apply(peers.fitness(peer.id()));
    if (unfitness.isPresent()) {
      return unfitness;
    }
    if (log.status().hasDiverged(peer.id())) {
      return Optional.of("has a state that differs from the majority's");
    }
    return peer.lagging() || committed - peer.matchIndex() > MAX_LAG_ENTRIES
        ? Optional.of("is still catching up")
        : Optional.empty();
  }

  /** Returns the leader's name, or an empty string if none is known in time. */
  private String awaitLeader() {
    long polls = ELECTIONS_TO_WAIT * log.transferMillis() / POLL_MILLIS;
    for (long i = 0; i < polls && log.status().leaderId().isEmpty(); i++) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
    }
    return log.status().leaderId();
  }
}
