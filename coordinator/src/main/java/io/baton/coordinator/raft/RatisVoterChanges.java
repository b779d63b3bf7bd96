package io.baton.coordinator.raft;

import static io.baton.coordinator.raft.MembershipSteps.rejection;

import io.baton.coordinator.disk.DataDirectory;
import io.baton.coordinator.service.LogStatus;
import io.baton.coordinator.service.VoterChanges;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Outcome.Code;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.internal.v1.Description;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftPeer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the voters and the leader, one change at a time, on a dedicated thread that waits for
 * each step. A new id is registered with one directory before it becomes a voter, and is retired
 * after it stops being one. Every step is idempotent, so an interrupted change can be completed by
 * repeating the request.
 */
public final class RatisVoterChanges implements VoterChanges, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RatisVoterChanges.class);
  private static final int MAX_QUEUED_CHANGES = 4;

  /** Submits commands to the log. The future fails if the command was not accepted. */
  @FunctionalInterface
  public interface CommandProposer {
    /** Proposes a command. Does not block, and may be called from any thread. */
    CompletableFuture<Outcome> propose(Command command, Actor actor);
  }

  private final RaftConfig config;
  private final RatisLog log;
  private final PeerClients peers;
  private final MembershipSteps steps;
  private final VoterRejoin rejoins;
  private final ExecutorService thread =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(MAX_QUEUED_CHANGES),
          DaemonThreads.named("raft-members"));

  /** Creates an instance that manages the voters of the given log. */
  public RatisVoterChanges(
      RaftConfig config,
      DataDirectory directory,
      RatisLog log,
      PeerClients peers,
      CoordinatorRegistry registry,
      CommandProposer proposer) {
    this.config = config;
    this.log = log;
    this.peers = peers;
    this.steps = new MembershipSteps(config, directory, log, peers, proposer);
    this.rejoins = new VoterRejoin(config, log, registry, steps);
  }

  @Override
  public CompletableFuture<Void> add(
      CoordinatorInfo coordinator, int level, boolean accessEnforced, Actor actor) {
    return change(() -> addNow(coordinator, level, accessEnforced, actor));
  }

  @Override
  public CompletableFuture<Void> remove(String id, boolean allowShrink, Actor actor) {
    return change(() -> removeNow(id, allowShrink, actor));
  }

  @Override
  public CompletableFuture<Void> rejoin(String id, Actor actor) {
    return change(() -> rejoins.rejoin(id, actor));
  }

  /**
   * Completes the rejoins whose leader failed between the change of voters and the registration.
   */
  CompletableFuture<Void> registerRejoinedVoters() {
    return change(rejoins::registerVoters);
  }

  @Override
  public CompletableFuture<Void> transferLeadership(String id, Actor actor) {
    return change(
        () -> {
          steps.requireLeadership();
          new LeadershipTransfer(config, log, peers).run(id, actor);
        });
  }

  @Override
  public CompletableFuture<SortedMap<String, Integer>> supportedLevels(
      List<CoordinatorInfo> coordinators) {
    return new PeerCapabilityQuery(config.self(), peers).levels(coordinators);
  }

  @Override
  public CompletableFuture<List<String>> findNotRequiringTls(List<CoordinatorInfo> coordinators) {
    return new PeerCapabilityQuery(config.self(), peers).notRequiringTls(coordinators);
  }

  private void addNow(CoordinatorInfo requested, int level, boolean accessEnforced, Actor actor)
      throws MembershipException {
    steps.requireLeadership();
    Description joiner = steps.describeJoiner(requested, level, accessEnforced);
    if (joiner.getGeneration() != 0) {
      throw rejection(
          Code.ALREADY_EXISTS,
          "id",
          "coordinator " + requested.id() + " already exists; use baton coordinator rejoin");
    }
    CoordinatorInfo registered = requested.withDirectory(joiner.getDirectory(), 0);
    steps.propose(new ClusterCommand.RegisterCoordinator(registered), actor);
    steps.admit(registered);
    List<RaftPeer> current = log.voters();
    if (RaftPeers.find(current, requested.id()).isEmpty()) {
      List<RaftPeer> next = new ArrayList<>(current);
      next.add(RaftPeers.peer(registered));
      steps.changeVoters(current, next);
    }
    LOG.info("coordinator={} added directory={}", requested.id(), registered.directory());
  }

  private void removeNow(String id, boolean allowShrink, Actor actor) throws MembershipException {
    steps.requireLeadership();
    List<RaftPeer> current = log.voters();
    if (RaftPeers.find(current, id).isPresent()) {
      requireSafeRemoval(id, current.size(), allowShrink);
      steps.changeVoters(
          current, current.stream().filter(p -> !RaftPeers.name(p.getId()).equals(id)).toList());
    }
    steps.propose(new ClusterCommand.RetireCoordinator(id), actor);
    LOG.info("coordinator={} removed", id);
  }

  private void requireSafeRemoval(String id, int voters, boolean allowShrink)
      throws MembershipException {
    if (voters == 1) {
      throw rejection(
          Code.PRECONDITION, "id", "cannot remove " + id + " because it is the only coordinator");
    }
    if (voters == 3 && !allowShrink) {
      throw rejection(
          Code.PRECONDITION,
          "allow_shrink",
          "a cluster of two coordinators cannot tolerate any failure; add the new coordinator"
              + " first, or allow the cluster to shrink");
    }
    requireMajorityWithout(id, voters - 1);
    if (id.equals(config.self())) {
      log.transferLeadership("this coordinator is being removed");
      throw rejection(
          Code.CONFLICT,
          "id",
          id + " was the leader and is transferring leadership; retry in a moment");
    }
  }

  /** Refuses a removal that the remaining voters cannot commit, and that would block the log. */
  private void requireMajorityWithout(String id, int remaining) throws MembershipException {
    List<String> unavailable =
        log.status().peers().stream()
            .filter(peer -> !peer.id().equals(id))
            .filter(
                peer ->
                    peer.lagging()
                        || (peer.isUnreachable()
                            && !SuccessorRanking.isResponding(peer, config.elections())))
            .map(LogStatus.PeerStatus::id)
            .toList();
    if (2 * unavailable.size() >= remaining) {
      throw rejection(
          Code.PRECONDITION,
          "id",
          "removing %s would lose the quorum; first repair or remove the unreachable or lagging coordinators: %s"
              .formatted(id, String.join(", ", unavailable)));
    }
  }

  /** One membership change. */
  private interface Change {
    void execute() throws MembershipException;
  }

  private CompletableFuture<Void> change(Change change) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    try {
      thread.execute(() -> execute(change, done));
    } catch (RejectedExecutionException e) {
      done.completeExceptionally(
          rejection(
              Code.CONFLICT,
              "",
              "too many membership changes are pending, or this coordinator is shutting down"));
    }
    return done;
  }

  private static void execute(Change change, CompletableFuture<Void> done) {
    try {
      change.execute();
      done.complete(null);
    } catch (MembershipException | RuntimeException e) {
      done.completeExceptionally(e);
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
