package io.baton.operator;

import io.baton.coordinator.service.VoterChanges;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.spec.FeatureLevel;
import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records membership changes instead of making them, because an in-memory cluster has no Raft. */
final class RecordingVoters implements VoterChanges {
  final List<String> changes = new CopyOnWriteArrayList<>();

  /** If true, changes are recorded and then fail with an unknown outcome. */
  volatile boolean losesOutcome;

  @Override
  public CompletableFuture<Void> add(
      CoordinatorInfo coordinator, int level, boolean guarded, Actor actor) {
    return recordChange(
        "add %s raft=%s api=%s"
            .formatted(coordinator.id(), coordinator.raftAddress(), coordinator.apiAddress()),
        actor);
  }

  @Override
  public CompletableFuture<Void> remove(String id, boolean allowShrink, Actor actor) {
    return recordChange("remove " + id + " shrink=" + allowShrink, actor);
  }

  private CompletableFuture<Void> recordChange(String change, Actor actor) {
    changes.add(change + " by " + actor.name());
    return losesOutcome
        ? CompletableFuture.failedFuture(new IOException("lost leadership"))
        : CompletableFuture.completedFuture(null);
  }

  @Override
  public CompletableFuture<Void> rejoin(String id, Actor actor) {
    return recordChange("rejoin " + id, actor);
  }

  @Override
  public CompletableFuture<Void> transferLeadership(String id, Actor actor) {
    return recordChange("transfer to=" + id, actor);
  }

  @Override
  public CompletableFuture<SortedMap<String, Integer>> supportedLevels(
      List<CoordinatorInfo> coordinators) {
    SortedMap<String, Integer> levels = new TreeMap<>();
    coordinators.forEach(each -> levels.put(each.id(), FeatureLevel.LATEST));
    return CompletableFuture.completedFuture(levels);
  }

  @Override
  public CompletableFuture<List<String>> findNotRequiringTls(List<CoordinatorInfo> coordinators) {
    return CompletableFuture.completedFuture(List.of());
  }
}
