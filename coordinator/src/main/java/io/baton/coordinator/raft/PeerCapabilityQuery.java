package io.baton.coordinator.raft;

import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.internal.v1.Description;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Queries all coordinators in parallel for their feature level or TLS requirement.
 */
record PeerCapabilityQuery(String self, PeerClients peers) {
  /**
   * The timeout for the TLS query. The CLI does not wait much longer for its own response.
   */
  private static final long SILENT_MILLIS = 1_000;

  /**
   * Returns the highest feature level that each coordinator supports, or 0 for one that does not respond.
   */
  CompletableFuture<SortedMap<String, Integer>> levels(List<CoordinatorInfo> coordinators) {
    return all(coordinators, FeatureLevel.LATEST, other -> ask(other, BootstrapPolicy::level, 0));
  }

  /**
   * Returns the ids of the other coordinators that do not confirm that they require TLS.
   */
  CompletableFuture<List<String>> lenient(List<CoordinatorInfo> coordinators) {
    return all(
            coordinators,
            true,
            other ->
                ask(other, Description::getRequiresTls, false)
                    .completeOnTimeout(false, SILENT_MILLIS, TimeUnit.MILLISECONDS))
        .thenApply(
            strict ->
                strict.entrySet().stream()
                    .filter(each -> !each.getValue())
                    .map(Map.Entry::getKey)
                    .toList());
  }

  private <T> CompletableFuture<SortedMap<String, T>> all(
      List<CoordinatorInfo> coordinators,
      T own,
      Function<CoordinatorInfo, CompletableFuture<T>> question) {
    SortedMap<String, CompletableFuture<T>> asked = new TreeMap<>();
    coordinators.forEach(
        each ->
            asked.put(
                each.id(),
                each.id().equals(self)
                    ? CompletableFuture.completedFuture(own)
                    : question.apply(each)));
    return CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))
        .thenApply(
            done -> {
              SortedMap<String, T> known = new TreeMap<>();
              asked.forEach((id, answer) -> known.put(id, answer.join()));
              return known;
            });
  }

  private <T> CompletableFuture<T> ask(
      CoordinatorInfo other, Function<Description, T> part, T silent) {
    return CompletableFuture.supplyAsync(
        () -> peers.describe(other.id(), other.apiAddress()).map(part).orElse(silent),
        question -> DaemonThreads.named("raft-survey").newThread(question).start());
  }
}
