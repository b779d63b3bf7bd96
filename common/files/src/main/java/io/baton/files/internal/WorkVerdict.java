package io.baton.files.internal;

/**
 * What a member has found out by watching its own work. A verdict travels as the code of the
 * readiness detail, which coordinators of every release store. With the readiness UNHEALTHY, it
 * concerns the work under the member's role. The codes are in recorded histories, so they never
 * change. Replicated decisions depend on them, so this class must depend only on the JDK.
 */
public enum WorkVerdict {
  /** The work is in a deadlock, or has not stopped although its grant has expired. */
  STUCK("stuck"),
  /** The work gives no sign of progress. Only {@code max-silence} makes that a failure. */
  STALLED("stalled"),
  /** The group has a {@code max-silence}, but the member cannot see the progress of its work. */
  UNWATCHED("unwatched"),
  /**
   * The work has not stopped for a planned handover, although it was interrupted. It is no hang.
   */
  NOT_STOPPED("not-stopped");

  private final String prefix;

  WorkVerdict(String code) {
    this.prefix = code + ": ";
  }

  /** Returns whether the detail of an UNHEALTHY member says that its work hangs. */
  public static boolean isHang(String detail) {
    return STUCK.isCodeOf(detail) || STALLED.isCodeOf(detail);
  }

  /** Returns the readiness detail that reports this verdict. */
  public String detail(String evidence) {
    return prefix + evidence;
  }

  /** Returns whether a readiness detail reports this verdict. */
  public boolean isCodeOf(String detail) {
    return detail.startsWith(prefix);
  }
}
