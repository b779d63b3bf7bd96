package io.baton.coordinator.raft;

import io.baton.coordinator.disk.DataDirectory;
import io.baton.coordinator.service.LogStatus;
import io.baton.coordinator.service.VoterChanges;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Outcome.Code;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.internal.v1.Description;
import io.baton.internal.v1.Phase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds and removes coordinators, one change at a time, on a dedicated thread that waits for each
 * step. An id is registered in the log with one directory before it becomes a voter, and is retired
 * after it stops being one. Only the registered directory can therefore ever vote under that id.
 * Every step is idempotent, so an interrupted change can be completed by repeating the request.
 */
public final class RatisVoterChanges implements VoterChanges, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RatisVoterChanges.class);
  private static final int STEP_TIMEOUT_SECONDS = 60;
  private static final int MAX_QUEUED_CHANGES = 4;

  /** Submits commands to the log. The future fails if the command was not accepted. */
  @FunctionalInterface
  public interface CommandProposer {
    /** Proposes a command. Does not block, and may be called from any thread. */
    CompletableFuture<Outcome> propose(Command command, Actor actor);
  }

  private final RaftConfig config;
  private final DataDirectory directory;
  private final RatisLog log;
  private final PeerClients peers;
  private final CommandProposer proposer;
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
      CommandProposer proposer) {
    this.config = config;
    this.directory = directory;
    this.log = log;
    this.peers = peers;
    this.proposer = proposer;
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
    requireLeadership();
    String directoryId = validateAndGetDirectoryId(requested, level, accessEnforced);
    CoordinatorInfo registered =
        new CoordinatorInfo(
            requested.id(),
            directoryId,
            requested.apiAddress(),
            requested.raftAddress(),
            requested.httpAddress(),
            false);
    propose(new ClusterCommand.RegisterCoordinator(registered), actor);
    admit(registered);
    List<RaftPeer> current = log.voters();
    if (!contains(current, requested.id())) {
      List<RaftPeer> next = new ArrayList<>(current);
      next.add(RaftPeers.peer(registered));
      changeVoters(current, next);
    }
    LOG.info("coordinator={} added directory={}", requested.id(), directoryId);
  }

  private void removeNow(String id, boolean allowShrink, Actor actor) throws MembershipException {
    requireLeadership();
    List<RaftPeer> current = log.voters();
    if (contains(current, id)) {
      requireSafeRemoval(id, current.size(), allowShrink);
      changeVoters(
          current, current.stream().filter(p -> !p.getId().toString().equals(id)).toList());
    }
    propose(new ClusterCommand.RetireCoordinator(id), actor);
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
    if (id.equals(config.self())) {
      log.transferLeadership("this coordinator is being removed");
      throw rejection(
          Code.CONFLICT,
          "id",
          id + " was the leader and is transferring leadership; retry in a moment");
    }
  }

  private String validateAndGetDirectoryId(
      CoordinatorInfo requested, int level, boolean accessEnforced) throws MembershipException {
    Description description;
    try {
      description = peers.at(requested.id(), requested.apiAddress()).describe(requested.id());
    } catch (IOException e) {
      throw rejection(
          Code.PRECONDITION,
          "api_address",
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
    if (BootstrapPolicy.level(description) < level) {
      throw rejection(
          Code.PRECONDITION,
          "id",
          "%s supports only feature level %d, but the cluster is at level %d; run it with Baton %s or later"
              .formatted(
                  requested.id(),
                  BootstrapPolicy.level(description),
                  level,
                  FeatureLevel.version(level)));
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
    return description.getDirectory();
  }

  /**
   * Checks that the requested address is the one that the coordinator advertises. Ratis does not
   * verify which server responds at an address, so one disk could otherwise count as two voters.
   */
  private static void requireAdvertised(String field, String requested, String advertised)
      throws MembershipException {
    if (!requested.equals(advertised)) {
      throw rejection(
          Code.PRECONDITION,
          field,
          "is %s, but the coordinator advertises %s".formatted(requested, advertised));
    }
  }

  private void admit(CoordinatorInfo registered) throws MembershipException {
    try {
      peers
          .at(registered.id(), registered.apiAddress())
          .admit(registered.id(), registered.directory(), directory.marker().group());
    } catch (IOException e) {
      throw rejection(
          Code.PRECONDITION,
          "api_address",
          "coordinator %s is registered but did not accept its admission (%s); retry the request"
              .formatted(registered.id(), e.getMessage()));
    }
  }

  private void changeVoters(List<RaftPeer> current, List<RaftPeer> next)
      throws MembershipException {
    RaftClientReply reply = await(log.changeVoters(current, next));
    if (!reply.isSuccess()) {
      throw rejection(Code.CONFLICT, "", "failed to change the voters: " + reply.getException());
    }
  }

  private void propose(Command command, Actor actor) throws MembershipException {
    if (await(proposer.propose(command, actor)) instanceof Outcome.Rejected rejected) {
      throw new MembershipException(rejected);
    }
  }

  private void requireLeadership() throws MembershipException {
    LogStatus status = log.status();
    if (status.role() != LogStatus.RaftRole.LEADER) {
      throw rejection(
          Code.PRECONDITION,
          "",
          "only the leader can add or remove coordinators; the leader is " + status.leaderId());
    }
  }

  private static boolean contains(List<RaftPeer> voters, String id) {
    return voters.stream().anyMatch(p -> p.getId().toString().equals(id));
  }

  private static <T> T await(CompletableFuture<T> step) throws MembershipException {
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

  private static MembershipException rejection(Code code, String field, String message) {
    return new MembershipException(new Outcome.Rejected(code, field, message));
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
