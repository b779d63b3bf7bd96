package io.baton.coordinator.raft;

import io.baton.coordinator.disk.DataDirectory;
import io.baton.coordinator.disk.DirectoryMarker;
import io.baton.coordinator.disk.UnusableDirectoryException;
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

/**
 * Polls the other listed coordinators until {@link BootstrapPolicy} decides how an empty data directory may be used, or the leader admits this coordinator to an existing cluster.
 */
public final class ClusterBootstrapper {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterBootstrapper.class);
  private static final long ASK_AGAIN_MILLIS = 100;

  private final RaftConfig config;
  private final DataDirectory directory;
  private final PeerService service;
  private final PeerClients peers;
  private final Map<String, String> troubles = new ConcurrentHashMap<>();

  /**
   * Creates a bootstrapper. The peer service must already be serving, because the other coordinators poll this one too.
   */
  public ClusterBootstrapper(
      RaftConfig config, DataDirectory directory, PeerService service, PeerClients peers) {
    this.config = config;
    this.directory = directory;
    this.service = service;
    this.peers = peers;
  }

  /**
   * Blocks until the coordinator may start from its directory, and logs what it is waiting for. There is no timeout, so it waits indefinitely for a peer that never responds.
   * @return the highest feature level that all founders support, or the first level if this process did not receive a response from all of them
   * @throws UnusableDirectoryException if the coordinator must never start from this directory
   * @throws InterruptedException if the wait is interrupted
   */
  public int await() throws IOException, InterruptedException {
    String waitedFor = "";
    int level = FeatureLevel.FIRST;
    while (directory.marker().phase() == DirectoryMarker.Phase.EMPTY) {
      Map<String, Optional<Description>> answers = askAll();
      BootstrapPolicy.Verdict verdict =
          new BootstrapPolicy(config, directory.marker()).judge(answers);
      if (verdict instanceof BootstrapPolicy.Verdict.Begin || !directory.restoredFrom().isEmpty()) {
        verdict = BootstrapPolicy.ofOtherBackup(directory.restoredFrom(), answers).orElse(verdict);
      }
      if (verdict instanceof BootstrapPolicy.Verdict.Refuse refuse) {
        throw new UnusableDirectoryException(refuse.why());
      } else if (verdict instanceof BootstrapPolicy.Verdict.Begin found) {
        level = known(answers);
        directory.decide(found.group(), found.founders());
        LOG.info("bootstrapping cluster {} with coordinators {}", config.clusterName(), found.founders().keySet());
      } else if (verdict instanceof BootstrapPolicy.Verdict.Later wait) {
        if (!wait.forWhom().equals(waitedFor)) {
          waitedFor = wait.forWhom();
          LOG.info("data directory is empty; waiting for {}", waitedFor);
        }
        pause();
      }
    }
    return level;
  }

  private static int known(Map<String, Optional<Description>> answers) {
    return answers.values().stream()
        .mapToInt(answer -> answer.map(BootstrapPolicy::level).orElse(FeatureLevel.FIRST))
        .reduce(FeatureLevel.LATEST, Math::min);
  }

  private Map<String, Optional<Description>> askAll() {
    Map<String, CompletableFuture<Optional<Description>>> asked = new HashMap<>();
    for (RaftConfig.Addresses peer : config.coordinators()) {
      if (!peer.id().equals(config.self())) {
        asked.put(peer.id(), CompletableFuture.supplyAsync(() -> ask(peer)));
      }
    }
    Map<String, Optional<Description>> answers = new HashMap<>();
    asked.forEach((id, answer) -> answers.put(id, answer.join()));
    return answers;
  }

  private Optional<Description> ask(RaftConfig.Addresses peer) {
    try {
      return Optional.of(peers.to(peer).describe(config.self()));
    } catch (IOException e) {
      String why = String.valueOf(e.getMessage());
      if (!why.equals(troubles.put(peer.id(), why))) {
        LOG.info("no response from coordinator {}: {}", peer.id(), why);
      }
      return Optional.empty();
    }
  }

  private void pause() throws InterruptedException {
    try {
      service.admitted().get(ASK_AGAIN_MILLIS, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      LOG.trace("not admitted yet", e);
    } catch (ExecutionException e) {
      throw new IllegalStateException("the admission future failed unexpectedly", e);
    }
  }
}
