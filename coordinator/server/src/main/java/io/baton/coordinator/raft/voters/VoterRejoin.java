package io.baton.coordinator.raft.voters;

import static io.baton.coordinator.raft.voters.MembershipSteps.rejection;

import io.baton.coordinator.raft.CoordinatorRegistry;
import io.baton.coordinator.raft.RaftConfig;
import io.baton.coordinator.raft.RaftPeers;
import io.baton.coordinator.raft.RatisLog;
import io.baton.coordinator.raft.SuccessorRanking;
import io.baton.coordinator.raft.VoterId;
import io.baton.coordinator.service.VoterChanges.MembershipException;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Outcome.Code;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.internal.v1.Description;
import io.baton.internal.v1.Phase;
import java.util.List;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces a voter's lost data directory as {@link RejoinPolicy} decides. Runs on the leader, and
 * blocks.
 */
record VoterRejoin(
    RaftConfig config, RatisLog log, CoordinatorRegistry registry, MembershipSteps steps) {
  private static final Logger LOG = LoggerFactory.getLogger(VoterRejoin.class);

  void rejoin(String id, Actor actor) throws MembershipException {
    steps.requireLeadership();
    List<RaftPeer> voters = committedVoters();
    RaftPeer voter = RaftPeers.find(voters, id).orElseThrow(() -> notFound(id));
    CoordinatorRegistry.Entry entry = MembershipSteps.await(registry.lookUp(id));
    CoordinatorInfo current = registrationOf(voter, entry);
    Description joiner = steps.describeJoiner(current, entry.level(), entry.accessEnforced());
    // This usually changes nothing, but a deposed leader with outdated voters cannot commit it.
    steps.propose(new ClusterCommand.RegisterCoordinator(current), actor);

    RejoinPolicy.Applicant applicant =
        new RejoinPolicy.Applicant(
            joiner.getDirectory(), joiner.getPhase() == Phase.PHASE_EMPTY, joiner.getGeneration());
    RejoinPolicy.Decision decision =
        RejoinPolicy.decide(
            current, applicant, entry.level(), voters.size(), respondingWithout(id));
    if (decision instanceof RejoinPolicy.Decision.Refuse refuse) {
      throw rejection(Code.PRECONDITION, "id", refuse.reason());
    }
    if (decision instanceof RejoinPolicy.Decision.Replace replace) {
      CoordinatorInfo next = replace.replacement();
      LOG.info("coordinator {} is rejoining with data directory {}", id, next.directory());
      steps.admit(next);
      // Ratis does not count the new voter until it has caught up.
      steps.changeVoters(
          voters,
          voters.stream().map(peer -> peer.equals(voter) ? RaftPeers.peer(next) : peer).toList());
      steps.propose(new ClusterCommand.RegisterCoordinator(next), actor);
      steps.awaitVoting(id);
    }
  }

  /** Registers each voter whose directory is newer than its registration. */
  void registerVoters() throws MembershipException {
    for (RaftPeer voter : log.voters()) {
      VoterId id = RaftPeers.voterId(voter);
      if (id.generation() == 0) {
        continue;
      }
      CoordinatorRegistry.Entry entry = MembershipSteps.await(registry.lookUp(id.name()));
      if (entry.coordinator().filter(known -> known.generation() < id.generation()).isPresent()
          && committedVoters().contains(voter)) {
        steps.propose(
            new ClusterCommand.RegisterCoordinator(registrationOf(voter, entry)), Actor.SYSTEM);
      }
    }
  }

  private static CoordinatorInfo registrationOf(RaftPeer voter, CoordinatorRegistry.Entry entry)
      throws MembershipException {
    VoterId id = RaftPeers.voterId(voter);
    CoordinatorInfo known = entry.coordinator().orElseThrow(() -> notFound(id.name()));
    return id.generation() == 0 ? known : known.withDirectory(id.directory(), id.generation());
  }

  private List<RaftPeer> committedVoters() throws MembershipException {
    long committed = log.division().getRaftLog().getLastCommittedIndex();
    RaftConfiguration configuration = log.division().getRaftConf();
    if (configuration.getLogEntryIndex() > committed
        || !configuration.getPreviousPeers().isEmpty()) {
      throw rejection(Code.CONFLICT, "", "a membership change is in progress; retry in a moment");
    }
    return List.copyOf(configuration.getCurrentPeers());
  }

  private int respondingWithout(String id) {
    long followers =
        log.status().peers().stream()
            .filter(peer -> !peer.id().equals(id))
            .filter(peer -> SuccessorRanking.isReplicating(peer, config.elections()))
            .count();
    return Math.toIntExact(followers + 1);
  }

  private static MembershipException notFound(String id) {
    return rejection(
        Code.NOT_FOUND,
        "id",
        "coordinator " + id + " is not a voter; add a new one with baton coordinator add");
  }
}
