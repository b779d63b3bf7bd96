package io.baton.coordinator.raft.voters;

import static io.baton.coordinator.raft.voters.MembershipSteps.rejection;

import io.baton.coordinator.disk.DataDirectory;
import io.baton.coordinator.raft.CoordinatorRegistry;
import io.baton.coordinator.raft.LeadershipTransfer;
import io.baton.coordinator.raft.RaftConfig;
import io.baton.coordinator.raft.RaftPeers;
import io.baton.coordinator.raft.RatisLog;
import io.baton.coordinator.raft.SuccessorRanking;
import io.baton.coordinator.raft.peer.PeerClients;
import io.baton.coordinator.service.VoterChanges;
import io.baton.coordinator.service.VoterRemoval;
import io.baton.coordinator.service.port.LogStatus;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Outcome.Code;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.task.DaemonThreads;
import io.baton.internal.v1.Description;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
    return change(() -> {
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

  @Override
  public CompletableFuture<VoterRemoval> planRemoval(String id) {
    return query(() -> {
      steps.requireLeadership();
      return removal(id, log.voters());
    });
  }

  @Override
  public CompletableFuture<CoordinatorInfo> checkJoiner(
      CoordinatorInfo coordinator, int level, boolean accessEnforced) {
    return query(() -> checkedJoiner(coordinator, level, accessEnforced));
  }

  private CoordinatorInfo checkedJoiner(
      CoordinatorInfo requested, int level, boolean accessEnforced) throws MembershipException {
    steps.requireLeadership();
    Description joiner = steps.describeJoiner(requested, level, accessEnforced);
    if (joiner.getGeneration() != 0) {
      throw rejection(
          Code.ALREADY_EXISTS,
          "id",
          "coordinator " + requested.id() + " already exists; use baton coordinator rejoin");
    }
    return requested.withDirectory(joiner.getDirectory(), 0);
  }

  private void addNow(CoordinatorInfo requested, int level, boolean accessEnforced, Actor actor)
      throws MembershipException {
    CoordinatorInfo registered = checkedJoiner(requested, level, accessEnforced);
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
      requireSafeRemoval(removal(id, current), allowShrink);
      steps.changeVoters(
          current, current.stream().filter(p -> !RaftPeers.name(p.getId()).equals(id)).toList());
    }
    steps.propose(new ClusterCommand.RetireCoordinator(id), actor);
    LOG.info("coordinator={} removed", id);
  }

  private void requireSafeRemoval(VoterRemoval removal, boolean allowShrink)
      throws MembershipException {
    Optional<Outcome.Rejected> unsafe = removal.rejection(allowShrink);
    if (unsafe.isPresent()) {
      throw new MembershipException(unsafe.get());
    }
    if (removal.isLeader()) {
      log.transferLeadership("this coordinator is being removed");
      throw rejection(
          Code.CONFLICT,
          "id",
          removal.id() + " was the leader and is transferring leadership; retry in a moment");
    }
  }

  private VoterRemoval removal(String id, List<RaftPeer> voters) {
    List<String> unavailable =
        log.status().peers().stream()
            .filter(peer -> !peer.id().equals(id))
            .filter(peer ->
                peer.lagging()
                    || (peer.isUnreachable()
                        && !SuccessorRanking.isResponding(peer, config.elections())))
            .map(LogStatus.PeerStatus::id)
            .toList();
    List<String> remaining =
        voters.stream()
            .map(voter -> RaftPeers.name(voter.getId()))
            .filter(other -> !other.equals(id))
            .toList();
    return new VoterRemoval(
        id, remaining.size() < voters.size(), id.equals(config.self()), remaining, unavailable);
  }

  /** One membership change. */
  private interface Change {
    void execute() throws MembershipException;
  }

  /** Work that runs between the changes, and has a result. */
  private interface Query<T> {
    T execute() throws MembershipException;
  }

  private CompletableFuture<Void> change(Change change) {
    return query(
            () -> {
              change.execute();
              return true;
            })
        .thenAccept(done -> {});
  }

  private <T> CompletableFuture<T> query(Query<T> query) {
    CompletableFuture<T> done = new CompletableFuture<>();
    try {
      thread.execute(() -> execute(query, done));
    } catch (RejectedExecutionException e) {
      done.completeExceptionally(
          rejection(
              Code.CONFLICT,
              "",
              "too many membership changes are pending, or this coordinator is shutting down"));
    }
    return done;
  }

  private static <T> void execute(Query<T> query, CompletableFuture<T> done) {
    try {
      done.complete(query.execute());
    } catch (MembershipException | RuntimeException e) {
      done.completeExceptionally(e);
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
