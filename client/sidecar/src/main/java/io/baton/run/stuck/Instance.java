package io.baton.run.stuck;

/** One run of a program, which its start by {@link System#nanoTime} identifies. */
public record Instance(long startedAtNanos, Phase phase) {
  /** What the supervisor is doing to an instance. */
  public enum Phase {
    /** Its start has not succeeded yet. */
    STARTING,
    RUNNING,
    STOPPING,
    KILLING
  }
}
