package io.baton.coordinator.memory;

import io.baton.coordinator.service.VoterChanges;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.spec.FeatureLevel;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** A coordinator stays alone. */
final class SingleNodeVoters implements VoterChanges {
  @Override
  public CompletableFuture<Void> add(
      CoordinatorInfo coordinator, int level, boolean guarded, Actor actor) {
    return CompletableFuture.failedFuture(new UnsupportedOperationException("it stays alone"));
  }

  @Override
  public CompletableFuture<SortedMap<String, Integer>> levels(List<CoordinatorInfo> coordinators) {
    SortedMap<String, Integer> known = new TreeMap<>();
    coordinators.forEach(each -> known.put(each.id(), FeatureLevel.LATEST));
    return CompletableFuture.completedFuture(known);
  }

  @Override
  public CompletableFuture<Void> remove(String id, boolean allowShrink, Actor actor) {
    return CompletableFuture.failedFuture(new UnsupportedOperationException("it stays alone"));
  }

  @Override
  public CompletableFuture<List<String>> lenient(List<CoordinatorInfo> coordinators) {
    return CompletableFuture.completedFuture(List.of());
  }
}
