package io.baton.coordinator.codec;

import io.baton.coordinator.state.model.Obstacle;
import io.baton.coordinator.state.model.PlannedMove;
import io.baton.coordinator.state.model.Rollout;
import io.baton.disk.v1.GroupImage;
import io.baton.disk.v1.SlotImage;
import io.baton.disk.v1.StoredObstacle;
import java.util.ArrayList;
import java.util.List;

/** Encodes and decodes the stored forms of obstacles, planned moves and rollouts. */
final class TakeoverCodec {
  private static final EnumCodec<Obstacle.Kind, StoredObstacle.Kind> KIND =
      new EnumCodec<>(Obstacle.Kind.class, StoredObstacle.Kind.class, "KIND_");
  private static final EnumCodec<Rollout.State, GroupImage.Rollout.State> STATE =
      new EnumCodec<>(Rollout.State.class, GroupImage.Rollout.State.class, "STATE_");

  private TakeoverCodec() {}

  static StoredObstacle encode(Obstacle obstacle) {
    return StoredObstacle.newBuilder()
        .setKind(KIND.encode(obstacle.kind()))
        .setDetail(obstacle.detail())
        .build();
  }

  static SlotImage.Move encode(PlannedMove move) {
    return SlotImage.Move.newBuilder()
        .setFrom(move.from())
        .setSession(move.session())
        .setCause(SharedTypeCodec.CAUSE.encode(move.cause()))
        .addAllTried(move.tried())
        .setConfirmed(move.confirmed())
        .build();
  }

  static GroupImage.Rollout encode(Rollout rollout) {
    return GroupImage.Rollout.newBuilder()
        .setId(rollout.id())
        .setState(STATE.encode(rollout.state()))
        .build();
  }

  static Obstacle decode(StoredObstacle stored) throws CorruptDataException {
    return new Obstacle(KIND.decode(stored.getKind()), stored.getDetail());
  }

  static PlannedMove decode(SlotImage.Move move) throws CorruptDataException {
    return new PlannedMove(
        move.getFrom(),
        move.getSession(),
        SharedTypeCodec.CAUSE.decode(move.getCause()),
        move.getTriedList(),
        move.getConfirmed());
  }

  static List<Rollout> decode(List<GroupImage.Rollout> stored) throws CorruptDataException {
    List<Rollout> rollouts = new ArrayList<>();
    for (GroupImage.Rollout each : stored) {
      rollouts.add(new Rollout(each.getId(), STATE.decode(each.getState())));
    }
    return rollouts;
  }
}
