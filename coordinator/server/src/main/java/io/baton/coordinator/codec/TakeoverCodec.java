package io.baton.coordinator.codec;

import io.baton.coordinator.state.model.MemberRecord;
import io.baton.coordinator.state.model.Obstacle;
import io.baton.coordinator.state.model.PlannedMove;
import io.baton.coordinator.state.model.Rollout;
import io.baton.disk.v1.GroupImage;
import io.baton.disk.v1.MemberImage;
import io.baton.disk.v1.SlotImage;
import io.baton.disk.v1.StoredConditions;
import io.baton.disk.v1.StoredObstacle;
import io.baton.files.internal.fitness.Condition;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes and decodes the stored forms of conditions, track records, obstacles, moves and rollouts.
 */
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

  static StoredConditions encode(List<Condition> conditions) {
    StoredConditions.Builder stored = StoredConditions.newBuilder();
    for (Condition each : conditions) {
      stored
          .addConditionsBuilder()
          .setSource(each.source().name())
          .setKind(each.kind().name())
          .setText(each.text());
    }
    return stored.build();
  }

  static MemberImage.Record encode(MemberRecord record) {
    return MemberImage.Record.newBuilder()
        .setFailures(record.failures())
        .setDetail(record.detail())
        .setFailedRevision(record.failedRevision())
        .setTried(record.tried())
        .setMarks(record.marks())
        .setFailedMove(record.failedMove())
        .setRestarts(record.restarts())
        .build();
  }

  static List<Condition> decode(StoredConditions stored) throws CorruptDataException {
    try {
      return stored.getConditionsList().stream()
          .map(each ->
              new Condition(
                  Condition.Source.valueOf(each.getSource()),
                  Condition.Kind.valueOf(each.getKind()),
                  each.getText()))
          .toList();
    } catch (IllegalArgumentException e) {
      throw new CorruptDataException("unknown condition: " + e.getMessage());
    }
  }

  static MemberRecord decode(MemberImage.Record stored) {
    return new MemberRecord(
        stored.getFailures(),
        stored.getDetail(),
        stored.getFailedRevision(),
        stored.getTried(),
        stored.getMarks(),
        stored.getFailedMove(),
        stored.getRestarts());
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
