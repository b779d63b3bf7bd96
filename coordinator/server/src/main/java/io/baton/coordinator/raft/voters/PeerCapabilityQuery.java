package io.baton.coordinator.raft.voters;

import io.baton.coordinator.raft.peer.PeerClients;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.coordinator.task.DaemonThreads;
import io.baton.internal.v1.Description;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Queries all coordinators in parallel for their feature level or TLS requirement. */
record PeerCapabilityQuery(String self, PeerClients peers) {
  /** The timeout for the TLS query. The CLI does not wait much longer for its own response. */
  private static final long TIMEOUT_MILLIS = 1_000;

  /**
   * Returns the highest feature level that each coordinator supports, or 0 for one that does not
   * respond.
   */
  CompletableFuture<SortedMap<String, Integer>> levels(List<CoordinatorInfo> coordinators) {
    return queryAll(
        coordinators, FeatureLevel.LATEST, other -> queryPeer(other, Description::getLevel, 0));
  }

  /** Returns the ids of the other coordinators that do not confirm that they require TLS. */
  CompletableFuture<List<String>> notRequiringTls(List<CoordinatorInfo> coordinators) {
    return queryAll(
            coordinators,
            true,
            other ->
                queryPeer(other, Description::getRequiresTls, false)
                    .completeOnTimeout(false, TIMEOUT_MILLIS, TimeUnit.MILLISECONDS))
        .thenApply(requiresTls ->
            requiresTls.entrySet().stream()
                .filter(each -> !each.getValue())
                .map(Map.Entry::getKey)
                .toList());
  }

  private <T> CompletableFuture<SortedMap<String, T>> queryAll(
      List<CoordinatorInfo> coordinators,
      T own,
      Function<CoordinatorInfo, CompletableFuture<T>> query) {
    SortedMap<String, CompletableFuture<T>> requests = new TreeMap<>();
    coordinators.forEach(each ->
        requests.put(
            each.id(),
            each.id().equals(self) ? CompletableFuture.completedFuture(own) : query.apply(each)));
    return CompletableFuture.allOf(requests.values().toArray(CompletableFuture[]::new))
        .thenApply(done -> {
          SortedMap<String, T> results = new TreeMap<>();
          requests.forEach((id, response) -> results.put(id, response.join()));
          return results;
        });
  }

  private <T> CompletableFuture<T> queryPeer(
      CoordinatorInfo other, Function<Description, T> extractor, T fallback) {
    return CompletableFuture.supplyAsync(
        () -> peers.describe(other.id(), other.apiAddress()).map(extractor).orElse(fallback),
        query -> DaemonThreads.named("raft-survey").newThread(query).start());
  }
}
