package io.baton.agent.internal.protocol;

import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.extension.ReportDelivery;
import io.baton.agent.internal.protocol.health.HealthReport;
import io.baton.agent.internal.protocol.replica.ReplicaUpdate;
import io.baton.files.internal.fitness.Fitness;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a member last had to report about itself, and what of it the coordinators have got. */
final class ReportedState {
  private final ReportDelivery readinessDelivery = new ReportDelivery();
  private HealthReport health;
  private boolean drained;
  private MemberProgress progress = MemberProgress.NONE;
  private MemberProgress sentProgress = MemberProgress.NONE;

  ReportedState(HealthReport health) {
    this.health = health;
  }

  /** Sets the member's health, and returns whether it has changed. */
  boolean setHealth(HealthReport next) {
    if (next.readiness() != health.readiness()) {
      readinessDelivery.onChanged();
    }
    boolean changed = !next.equals(health);
    health = next;
    return changed;
  }

  HealthReport health() {
    return health;
  }

  void progress(MemberProgress next) {
    progress = next;
  }

  void onJoined() {
    sentProgress = MemberProgress.NONE;
  }

  boolean isDrained() {
    return drained;
  }

  /** Records whether an operator has drained the member. */
  void drained(boolean value) {
    drained = value;
  }

  /** Marks the progress as unsent, because a new stream has been opened. */
  void onNewStream() {
    readinessDelivery.onNewStream();
    sentProgress = MemberProgress.NONE;
  }

  boolean hasUnsentProgress() {
    return !progress.equals(sentProgress);
  }

  /** Returns the progress for the next keepalive, unless it was already sent. */
  Optional<MemberProgress> takeProgress(@Nullable ReplicaUpdate replica) {
    MemberProgress next =
        replica == null
            ? progress
            : new MemberProgress(progress.position(), progress.resyncPermille(), replica.report());
    if (next.equals(sentProgress)) {
      return Optional.empty();
    }
    sentProgress = next;
    return Optional.of(next);
  }

  /**
   * A join carries no conditions. A member with an obstacle or a hang is SYNCING until its report,
   * so that it gets no grant in between.
   */
  Readiness readinessForJoin() {
    boolean understated = health.fitness() == Fitness.HUNG || health.fitness() == Fitness.DOUBTFUL;
    return understated ? Readiness.SYNCING : health.readiness();
  }

  ReportDelivery readinessDelivery() {
    return readinessDelivery;
  }
}
