package io.baton.run.stuck;

import io.baton.files.internal.WorkVerdict;

/**
 * What a watcher has found out about the program's work.
 *
 * @param unhealthy whether the work under the role hangs, which makes the member UNHEALTHY
 * @param evidence the frames or system calls, without values. It should stay the same while the
 *     verdict lasts, because each change is an event in the history.
 */
public record Verdict(WorkVerdict code, boolean unhealthy, String evidence) {
  private static final int MAX_DETAIL_LENGTH = 512;

  /** Returns a verdict that costs the member its role, and its place as a candidate. */
  public static Verdict hang(WorkVerdict code, String evidence) {
    return new Verdict(code, true, evidence);
  }

  /** Returns a verdict that the status only shows. */
  public static Verdict remark(WorkVerdict code, String evidence) {
    return new Verdict(code, false, evidence);
  }

  /** Returns whether the status shows more than a note. */
  public boolean isWarning() {
    return unhealthy || code == WorkVerdict.STUCK;
  }

  /** Returns the member's readiness detail. */
  public String detail() {
    String detail = code.detail(evidence);
    return detail.substring(0, Math.min(detail.length(), MAX_DETAIL_LENGTH));
  }
}
