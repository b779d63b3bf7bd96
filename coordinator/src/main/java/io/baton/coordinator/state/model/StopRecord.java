package io.baton.coordinator.state.model;

/**
 * How a holder's work ended. Recorded from feature level 3 on.
 *
 * @param forced the work was interrupted or killed, or the lease was taken before it had stopped
 * @param detail why it was forced; empty for a clean stop
 */
public record StopRecord(boolean forced, String detail) {
  /** The holder finished its work. */
  public static final StopRecord CLEAN = new StopRecord(false, "");

  /** A forced stop with a human-readable reason. */
  public static StopRecord forcedBecause(String detail) {
    return new StopRecord(true, detail);
  }

  /** The name of this kind of stop in events and metrics. */
  public String kind() {
    return forced ? "forced" : "clean";
  }
}
