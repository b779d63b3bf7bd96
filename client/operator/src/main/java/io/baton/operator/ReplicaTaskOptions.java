package io.baton.operator;

import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;

/** The options of a restart or a reclone; see {@link ReplicaAdmin}. Immutable. */
public final class ReplicaTaskOptions {
  private final Duration timeout;
  private final boolean force;
  private final String reason;
  private final Consumer<String> progress;

  private ReplicaTaskOptions(
      Duration timeout, boolean force, String reason, Consumer<String> progress) {
    this.timeout = Objects.requireNonNull(timeout, "timeout");
    this.force = force;
    this.reason = Objects.requireNonNull(reason, "reason");
    this.progress = Objects.requireNonNull(progress, "progress");
  }

  /** Returns the default options, with the maximum time to wait for each member. */
  public static ReplicaTaskOptions timeout(Duration timeout) {
    return new ReplicaTaskOptions(timeout, false, "", line -> {});
  }

  /** Returns the maximum time to wait for each member. */
  public Duration timeout() {
    return timeout;
  }

  /**
   * Returns a copy that sets whether a task may block writes under {@code min-in-sync}. A forced
   * rolling restart also skips the members that cannot restart.
   */
  public ReplicaTaskOptions withForce(boolean forced) {
    return new ReplicaTaskOptions(timeout, forced, reason, progress);
  }

  /** Returns a copy with a reason to record in the history. */
  public ReplicaTaskOptions withReason(String text) {
    return new ReplicaTaskOptions(timeout, force, text, progress);
  }

  /** Returns a copy with a listener that gets human-readable lines, on the calling thread. */
  public ReplicaTaskOptions withProgress(Consumer<String> listener) {
    return new ReplicaTaskOptions(timeout, force, reason, listener);
  }

  /** Returns whether the task is {@linkplain #withForce forced}. */
  public boolean force() {
    return force;
  }

  /** Returns the reason to record in the history, or an empty string. */
  public String reason() {
    return reason;
  }

  /** Returns the listener for progress reports. */
  public Consumer<String> progress() {
    return progress;
  }
}
