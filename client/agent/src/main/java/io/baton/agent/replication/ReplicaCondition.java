package io.baton.agent.replication;

import java.util.Objects;
import java.util.OptionalLong;

/**
 * A {@link ReplicaStatus} with what readers and operators also need to know. Immutable.
 *
 * <pre>{@code
 * return ReplicaCondition.of(ReplicaStatus.replica(dataId, received, true)).withApplied(replayed);
 * }</pre>
 */
public final class ReplicaCondition {
  private final ReplicaStatus status;
  private final OptionalLong applied;
  private final String replayProblem;
  private final String warning;
  private final String restartReason;
  private final String pendingWrite;
  private final boolean standbysUnknown;

  private ReplicaCondition(
      ReplicaStatus status,
      OptionalLong applied,
      String replayProblem,
      String warning,
      String restartReason,
      String pendingWrite,
      boolean standbysUnknown) {
    this.status = Objects.requireNonNull(status, "status");
    this.applied = applied;
    this.replayProblem = Objects.requireNonNull(replayProblem, "replayProblem");
    this.warning = Objects.requireNonNull(warning, "warning");
    this.restartReason = Objects.requireNonNull(restartReason, "restartReason");
    this.pendingWrite = Objects.requireNonNull(pendingWrite, "pendingWrite");
    this.standbysUnknown = standbysUnknown;
  }

  /** Returns the condition of a service that has applied all of its log, and has no problem. */
  public static ReplicaCondition of(ReplicaStatus status) {
    return new ReplicaCondition(status, OptionalLong.empty(), "", "", "", "", false);
  }

  /**
   * Returns a copy with the offset that a reader sees. Lag limits for reads use it. The copy must
   * keep this much even across a crash: if its offset is ever lower, it counts as an older copy.
   *
   * @throws IllegalArgumentException if the offset is negative, or above the status's offset
   */
  public ReplicaCondition withApplied(long offset) {
    if (offset < 0 || offset > status.offset()) {
      throw new IllegalArgumentException(
          "the applied offset must be between 0 and the offset "
              + status.offset()
              + ", but is "
              + offset);
    }
    return new ReplicaCondition(
        status,
        OptionalLong.of(offset),
        replayProblem,
        warning,
        restartReason,
        pendingWrite,
        standbysUnknown);
  }

  /**
   * Returns a copy that says why a replica does not apply its log. It is then no target for a
   * planned handover. If it could not be promoted at all, its status must also say that it is not
   * ready.
   */
  public ReplicaCondition withReplayProblem(String reason) {
    return new ReplicaCondition(
        status, applied, reason, warning, restartReason, pendingWrite, standbysUnknown);
  }

  /** Returns a copy with a problem that needs an operator, but does not affect the readiness. */
  public ReplicaCondition withWarning(String text) {
    return new ReplicaCondition(
        status, applied, replayProblem, text, restartReason, pendingWrite, standbysUnknown);
  }

  /** Returns a copy that says why the service needs a restart, such as a changed setting. */
  public ReplicaCondition withRestartReason(String reason) {
    return new ReplicaCondition(
        status, applied, replayProblem, warning, reason, pendingWrite, standbysUnknown);
  }

  /**
   * Returns a copy that says which write of a primary is waiting for its storage, such as {@code
   * "the log is being flushed"}. If all probes for 3 s have one, and the offset stays the same, the
   * agent reports a stall. After the group's {@code stall-timeout}, the member is UNHEALTHY. A wait
   * for standbys is not such a write.
   */
  public ReplicaCondition withPendingWrite(String description) {
    return new ReplicaCondition(
        status, applied, replayProblem, warning, restartReason, description, standbysUnknown);
  }

  /**
   * Returns a copy that says that a primary could not be asked about its standbys. They then stay
   * in the in-sync set, instead of counting as disconnected.
   */
  public ReplicaCondition withStandbysUnknown() {
    return new ReplicaCondition(
        status, applied, replayProblem, warning, restartReason, pendingWrite, true);
  }

  /** Returns whether the status says nothing about the standbys. */
  public boolean areStandbysUnknown() {
    return standbysUnknown;
  }

  /** Returns the write that is waiting for the storage, or an empty string. */
  public String pendingWrite() {
    return pendingWrite;
  }

  /** Returns the role and the position. */
  public ReplicaStatus status() {
    return status;
  }

  /** Returns the offset that a reader sees, or empty if the service does not report it. */
  public OptionalLong applied() {
    return applied;
  }

  /** Returns why the replica does not apply its log, or an empty string. */
  public String replayProblem() {
    return replayProblem;
  }

  /** Returns the problem that needs an operator, or an empty string. */
  public String warning() {
    return warning;
  }

  /** Returns why the service needs a restart, or an empty string. */
  public String restartReason() {
    return restartReason;
  }

  @Override
  public String toString() {
    return "ReplicaCondition[%s, applied=%s, replayProblem=%s, warning=%s, restartReason=%s, pendingWrite=%s]"
        .formatted(status, applied, replayProblem, warning, restartReason, pendingWrite);
  }
}
