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
 * Waits until it is decided what an empty directory may be used for, by asking the other listed
 * coordinators. The rules are {@link BootstrapPolicy}'s.
 */
public final class ClusterBootstrapper {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterBootstrapper.class);
  private static final long ASK_AGAIN_MILLIS = 100;

  private final RaftConfig config;
  private final DataDirectory directory;
  private final PeerService service;
  private final PeerClients peers;
  private final Map<String, String> troubles = new ConcurrentHashMap<>();

  /** The service must be served already: the others ask, too. */
  public ClusterBootstrapper(
      RaftConfig config, DataDirectory directory, PeerService service, PeerClients peers) {
    this.config = config;
    this.directory = directory;
    this.service = service;
    this.peers = peers;
  }

  /**
   * Blocks until this directory may be started from; for ever, where somebody stays silent. Says in
   * the log for whom it waits.
   *
   * @return the highest feature level that all founders said to know; the first, where this one did
   *     not hear them all in this life
   * @throws UnusableDirectoryException it never may
   * @throws InterruptedException the waiting was ended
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
        LOG.info("founds cluster {} with {}", config.clusterName(), found.founders().keySet());
      } else if (verdict instanceof BootstrapPolicy.Verdict.Later wait) {
        if (!wait.forWhom().equals(waitedFor)) {
          waitedFor = wait.forWhom();
          LOG.info("has an empty directory and waits for {}", waitedFor);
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
        LOG.info("{} does not answer: {}", peer.id(), why);
      }
      return Optional.empty();
    }
  }

  private void pause() throws InterruptedException {
    try {
      service.admitted().get(ASK_AGAIN_MILLIS, TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      LOG.trace("still waits", e);
    } catch (ExecutionException e) {
      throw new IllegalStateException("an admission never fails", e);
    }
  }
}
