package io.baton.coordinator.raft.voters;

import io.baton.coordinator.disk.DataDirectory;
import io.baton.coordinator.raft.PeerService;
import io.baton.coordinator.raft.RaftConfig;
import io.baton.coordinator.raft.RatisLog;
import io.baton.coordinator.raft.peer.PeerClients;
import io.baton.coordinator.raft.voters.RatisVoterChanges.CommandProposer;
import io.baton.coordinator.service.VoterChanges.JoinerTimeoutException;
import io.baton.coordinator.service.VoterChanges.MembershipException;
import io.baton.coordinator.service.port.LogStatus;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Outcome.Code;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.internal.v1.Description;
import io.baton.internal.v1.Phase;
import io.grpc.Status;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;

/** The steps of which membership changes consist. Each one blocks, and is safe to repeat. */
public record MembershipSteps(
    RaftConfig config,
    DataDirectory directory,
    RatisLog log,
    PeerClients peers,
    CommandProposer proposer) {
  private static final int STEP_TIMEOUT_SECONDS = 60;
  private static final int VOTING_TIMEOUT_SECONDS = 15;
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /**
   * Returns the description of a coordinator that is about to join, if it meets the requirements.
   */
  Description describeJoiner(CoordinatorInfo requested, int level, boolean accessEnforced)
      throws MembershipException {
    Description description;
    try {
      description = peers.at(requested.id(), requested.apiAddress()).describe(requested.id());
    } catch (IOException e) {
      throw callFailure(
          requested,
          e,
          "no coordinator responds at %s (%s); start it first, with an empty data directory"
              .formatted(requested.apiAddress(), e.getMessage()));
    }
    if (!description.getClusterName().equals(config.clusterName())
        || !description.getCoordinator().equals(requested.id())) {
      throw rejection(
          Code.PRECONDITION,
          "api_address",
          "%s is served by coordinator %s of cluster %s"
              .formatted(
                  requested.apiAddress(),
                  description.getCoordinator(),
                  description.getClusterName()));
    }
    if ((description.getPhase() != Phase.PHASE_EMPTY || !description.getBackup().isEmpty())
        && !description.getGroup().equals(directory.marker().group())) {
      throw rejection(
          Code.PRECONDITION, "api_address", requested.id() + " " + PeerService.ANOTHER_CLUSTER);
    }
    if (description.getLevel() < level) {
      throw rejection(
          Code.PRECONDITION,
          "id",
          "%s supports only feature level %d, but the cluster is at level %d; run it with Baton %s or later"
              .formatted(
                  requested.id(), description.getLevel(), level, FeatureLevel.version(level)));
    }
    if (accessEnforced && !description.getRequiresTls()) {
      throw rejection(
          Code.PRECONDITION,
          "id",
          requested.id()
              + " accepts plaintext connections, but access control is enabled; start it with"
              + " tls.mode set to require");
    }
    requireAdvertised("api_address", requested.apiAddress(), description.getApiAddress());
    requireAdvertised("raft_address", requested.raftAddress(), description.getRaftAddress());
    return description;
  }

  /** Checks that the requested address is the one that the coordinator advertises. */
  private static void requireAdvertised(String field, String requested, String advertised)
      throws MembershipException {
    if (!requested.equals(advertised)) {
      throw rejection(
          Code.PRECONDITION,
          field,
          "is %s, but the coordinator advertises %s".formatted(requested, advertised));
    }
  }

  void admit(CoordinatorInfo joiner) throws MembershipException {
    try {
      peers
          .at(joiner.id(), joiner.apiAddress())
          .admit(joiner.id(), joiner.directory(), joiner.generation(), directory.marker().group());
    } catch (IOException e) {
      throw callFailure(
          joiner,
          e,
          "coordinator %s did not accept its admission (%s); retry the request"
              .formatted(joiner.id(), e.getMessage()));
    }
  }

  /** Tells a joiner that may only be slow from one that is down or has refused the call. */
  private static MembershipException callFailure(
      CoordinatorInfo joiner, IOException failure, String unlessTimeout) {
    if (Status.fromThrowable(failure).getCode() != Status.Code.DEADLINE_EXCEEDED) {
      return rejection(Code.PRECONDITION, "api_address", unlessTimeout);
    }
    String message =
        "no coordinator responds at %s in time; check that %s is running and that the leader can reach it, or retry with a longer timeout"
            .formatted(joiner.apiAddress(), joiner.id());
    return new JoinerTimeoutException(
        new Outcome.Rejected(Code.PRECONDITION, "api_address", message));
  }

  void changeVoters(List<RaftPeer> current, List<RaftPeer> next) throws MembershipException {
    RaftClientReply reply = await(log.changeVoters(current, next));
    if (!reply.isSuccess()) {
      throw rejection(Code.CONFLICT, "", "failed to change the voters: " + reply.getException());
    }
  }

  /**
   * Waits until a new voter has the entry that made it one. The others can commit that entry
   * without it, but until then it refuses to vote. Returns early if this coordinator is no longer
   * the leader.
   */
  void awaitVoting(String id) throws MembershipException {
    long index = log.division().getRaftConf().getLogEntryIndex();
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(VOTING_TIMEOUT_SECONDS);
    while (log.status().peers().stream()
        .anyMatch(peer ->
            peer.id().equals(id) && peer.matchIndex() < index && peer.silentMillis() >= 0)) {
      if (Thread.currentThread().isInterrupted() || System.nanoTime() - deadline > 0) {
        throw rejection(Code.CONFLICT, "id", id + " has become a voter, but stopped responding");
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  void propose(Command command, Actor actor) throws MembershipException {
    if (await(proposer.propose(command, actor)) instanceof Outcome.Rejected rejected) {
      throw new MembershipException(rejected);
    }
  }

  void requireLeadership() throws MembershipException {
    LogStatus status = log.status();
    if (status.role() != LogStatus.RaftRole.LEADER) {
      throw rejection(
          Code.PRECONDITION,
          "",
          "only the leader can change the coordinators; the leader is " + status.leaderId());
    }
  }

  public static <T> T await(CompletableFuture<T> step) throws MembershipException {
    try {
      return step.get(STEP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw rejection(
          Code.CONFLICT, "", "the change may or may not have been applied: " + e.getCause());
    } catch (TimeoutException e) {
      throw rejection(
          Code.CONFLICT,
          "",
          "the change may or may not have been applied: timed out after "
              + STEP_TIMEOUT_SECONDS
              + " s");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw rejection(Code.CONFLICT, "", "this coordinator is shutting down");
    }
  }

  public static MembershipException rejection(Code code, String field, String message) {
    return new MembershipException(new Outcome.Rejected(code, field, message));
  }
}
