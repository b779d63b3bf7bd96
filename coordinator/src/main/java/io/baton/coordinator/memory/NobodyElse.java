package io.baton.coordinator.memory;

import io.baton.coordinator.service.Membership;
import io.baton.coordinator.state.Actor;
import io.baton.coordinator.state.Coordinator;
import io.baton.coordinator.state.FeatureLevel;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** A coordinator stays alone. */
final class NobodyElse implements Membership {
  @Override
  public CompletableFuture<Void> add(
      Coordinator coordinator, int level, boolean guarded, Actor actor) {
    return CompletableFuture.failedFuture(new UnsupportedOperationException("it stays alone"));
  }

  @Override
  public CompletableFuture<SortedMap<String, Integer>> levels(List<Coordinator> coordinators) {
    SortedMap<String, Integer> known = new TreeMap<>();
    coordinators.forEach(each -> known.put(each.id(), FeatureLevel.LATEST));
    return CompletableFuture.completedFuture(known);
  }

  @Override
  public CompletableFuture<Void> remove(String id, boolean allowShrink, Actor actor) {
    return CompletableFuture.failedFuture(new UnsupportedOperationException("it stays alone"));
  }

  @Override
  public CompletableFuture<List<String>> lenient(List<Coordinator> coordinators) {
    return CompletableFuture.completedFuture(List.of());
  }
}
