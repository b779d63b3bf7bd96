package io.baton.coordinator.raft.voters;

import io.baton.coordinator.disk.BootstrapOrder;
import io.baton.coordinator.disk.DataDirectory;
import io.baton.coordinator.disk.DirectoryMarker;
import io.baton.coordinator.disk.UnusableDirectoryException;
import io.baton.coordinator.raft.PeerService;
import io.baton.coordinator.raft.RaftConfig;
import io.baton.coordinator.raft.peer.PeerClients;
import io.baton.coordinator.raft.voters.BootstrapPolicy.Decision;
import io.baton.coordinator.service.level.LevelPolicy;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.internal.v1.Description;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Polls the other listed coordinators until {@link BootstrapPolicy} decides how an empty data
 * directory may be used, or the leader admits this coordinator to an existing cluster. One thread
 * calls {@link #await}, and any thread may call the other methods.
 */
public final class ClusterBootstrapper {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterBootstrapper.class);
  private static final long POLL_INTERVAL_MILLIS = 100;
  private static final String ORDER_OR_RESTORE =
      "a bootstrap or a restore. To create a new cluster, run 'baton cluster bootstrap'. If the data"
          + " was lost, stop this coordinator and run 'baton snapshot restore', or run 'baton"
          + " coordinator rejoin %s' if other coordinators still have a quorum";
  private static final String TLS_IS_OPTIONAL =
      "the data directory is empty, and a new cluster with 'tls.mode: accept' or 'prefer' would make"
          + " every client an admin; these modes are only for enabling TLS on an existing cluster."
          + " Remove tls.mode, or run 'baton snapshot restore' if the data was lost";

  private final RaftConfig config;
  private final DataDirectory directory;
  private final PeerService service;
  private final PeerClients peers;
  private final Map<String, String> lastErrors = new ConcurrentHashMap<>();
  private volatile String waitingReason = "";
  private boolean clusterExists;

  /**
   * Creates a bootstrapper. The peer service must already be serving, because the other
   * coordinators poll this one too.
   */
  public ClusterBootstrapper(
      RaftConfig config, DataDirectory directory, PeerService service, PeerClients peers) {
    this.config = config;
    this.directory = directory;
    this.service = service;
    this.peers = peers;
  }

  /**
   * Blocks until the coordinator may start from its directory, and logs what it is waiting for.
   * There is no timeout, so it waits indefinitely for a peer that never responds.
   *
   * @param tlsIsOptional whether this coordinator has certificates, but also serves plaintext. It
   *     then founds no cluster, because that cluster could not enforce access control.
   * @return the feature level of a new cluster: the highest that all founders are known to support,
   *     but at least the oldest at which a cluster serves
   * @throws UnusableDirectoryException if the coordinator must never start from this directory
   * @throws InterruptedException if the wait is interrupted
   */
  public int await(boolean tlsIsOptional) throws IOException, InterruptedException {
    int level = LevelPolicy.CURRENT.oldestServed();
    while (isEmpty()) {
      Map<String, Optional<Description>> responses = describeAll();
      Decision decision = decide(responses);
      boolean founds =
          decision instanceof Decision.Bootstrap || decision instanceof Decision.AwaitOrder;
      if (founds && tlsIsOptional && !isRestored()) {
        throw new UnusableDirectoryException(TLS_IS_OPTIONAL);
      }
      switch (decision) {
        case Decision.Refuse refuse -> throw new UnusableDirectoryException(refuse.reason());
        case Decision.Bootstrap bootstrap -> {
          level = Math.max(level, commonLevel(responses));
          directory.assignToGroup(bootstrap.group(), bootstrap.founders());
          LOG.info(
              "bootstrapping cluster {} with coordinators {}",
              config.clusterName(),
              bootstrap.founders().keySet());
        }
        case Decision.Wait wait -> waitFor(wait.waitingFor(), Level.INFO);
        case Decision.AwaitOrder _ ->
            waitFor(ORDER_OR_RESTORE.formatted(config.self()), Level.WARN);
      }
    }
    onClusterExists(true);
    return level;
  }

  /** Says what the empty directory is waiting for. Has no result once it belongs to a cluster. */
  public Optional<String> waitingReason() {
    return isEmpty()
        ? Optional.of(waitingReason).filter(text -> !text.isEmpty())
        : Optional.empty();
  }

  /** Returns whether no cluster is known to exist, and none is being restored. */
  public synchronized boolean needsOrder() {
    return isEmpty() && !isRestored() && !clusterExists;
  }

  /** Orders the bootstrap of a new cluster if that {@link #needsOrder}, and returns whether so. */
  public synchronized boolean order() throws IOException {
    boolean needed = needsOrder();
    if (needed) {
      BootstrapOrder.give(directory.path());
    }
    return needed;
  }

  /** An order must not outlast the cluster that has made it pointless. */
  private synchronized void onClusterExists(boolean exists) throws IOException {
    clusterExists = exists;
    if (exists) {
      BootstrapOrder.remove(directory.path());
    }
  }

  private boolean isEmpty() {
    return directory.marker().phase() == DirectoryMarker.Phase.EMPTY;
  }

  private boolean isRestored() {
    return !directory.restoredFrom().isEmpty();
  }

  private Decision decide(Map<String, Optional<Description>> responses) throws IOException {
    boolean ordered = isRestored() || BootstrapOrder.isGiven(directory.path());
    BootstrapPolicy policy = new BootstrapPolicy(config, directory.marker(), ordered);
    onClusterExists(policy.seesCluster(responses));
    Decision decision = policy.decide(responses);
    return isRestored()
            || decision instanceof Decision.Bootstrap
            || decision instanceof Decision.AwaitOrder
        ? BootstrapPolicy.checkSameBackup(directory.restoredFrom(), responses).orElse(decision)
        : decision;
  }

  private void waitFor(String what, Level level) throws InterruptedException {
    String reason = "data directory is empty; waiting for " + what;
    if (!reason.equals(waitingReason)) {
      waitingReason = reason;
      LOG.atLevel(level).log(reason);
    }
    awaitNextPoll();
  }

  private static int commonLevel(Map<String, Optional<Description>> responses) {
    return responses.values().stream()
        .mapToInt(response -> response.map(Description::getLevel).orElse(0))
        .reduce(FeatureLevel.LATEST, Math::min);
  }

  private Map<String, Optional<Description>> describeAll() {
    Map<String, CompletableFuture<Optional<Description>>> requests = new HashMap<>();
    for (RaftConfig.Addresses peer : config.coordinators()) {
      if (!peer.id().equals(config.self())) {
        requests.put(peer.id(), CompletableFuture.supplyAsync(() -> describe(peer)));
      }
    }
    Map<String, Optional<Description>> responses = new HashMap<>();
    requests.forEach((id, response) -> responses.put(id, response.join()));
    return responses;
  }

  private Optional<Description> describe(RaftConfig.Addresses peer) {
    try {
      return Optional.of(peers.to(peer).describe(config.self()));
    } catch (IOException e) {
      String error = String.valueOf(e.getMessage());
      if (!error.equals(lastErrors.put(peer.id(), error))) {
        LOG.info("no response from coordinator {}: {}", peer.id(), error);
      }
      return Optional.empty();
    }
  }

  private void awaitNextPoll() throws InterruptedException {
    try {
      service.admitted().get(POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      LOG.trace("not admitted yet", e);
    } catch (ExecutionException e) {
      throw new IllegalStateException("the admission future failed unexpectedly", e);
    }
  }
}
