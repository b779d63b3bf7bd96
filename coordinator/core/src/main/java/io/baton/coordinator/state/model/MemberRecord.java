package io.baton.coordinator.state.model;

/**
 * The track record of a member process, from feature level 7 on.
 *
 * @param failures the failures of its work since that last proved itself
 * @param detail the reason for the latest failure
 * @param failedRevision the revision of the latest failure. Leases that fail together count once.
 * @param tried whether the member is marked as tried, so that no failure moves a role to it
 * @param marks how often it has been marked, which sets how long a mark lasts
 * @param failedMove whether it has failed as the successor in a planned move
 * @param restarts the restarts in place that the process has reported. No proof resets them.
 */
public record MemberRecord(
    int failures,
    String detail,
    long failedRevision,
    boolean tried,
    int marks,
    boolean failedMove,
    int restarts) {

  public static final MemberRecord NONE = new MemberRecord(0, "", 0, false, 0, false, 0);

  public MemberRecord afterFailure(String reason, long revision) {
    return new MemberRecord(failures + 1, reason, revision, tried, marks, failedMove, restarts);
  }

  /**
   * Counts restarts in place, given the total that the process reports. Its first report counts
   * once, because the total may include restarts from long before a raise or a restore.
   */
  public MemberRecord afterRestarts(int total, String reason) {
    long added = restarts == 0 ? 1 : total - restarts;
    int count = (int) Math.min(Integer.MAX_VALUE - 1, failures + added);
    return new MemberRecord(count, reason, failedRevision, tried, marks, failedMove, total);
  }

  public MemberRecord mark(boolean inMove) {
    int count = tried ? marks : marks + 1;
    return new MemberRecord(
        failures, detail, failedRevision, true, count, failedMove || inMove, restarts);
  }

  public MemberRecord unmark() {
    return new MemberRecord(failures, detail, failedRevision, false, marks, failedMove, restarts);
  }

  public MemberRecord withoutFailures() {
    return new MemberRecord(0, "", 0, false, 0, false, restarts);
  }

  /**
   * Returns the record of the next process, if this one has died. It has not been tried, unless its
   * predecessors have failed in planned moves more than once.
   */
  public MemberRecord inherited() {
    int count = failedMove ? marks : 0;
    return new MemberRecord(failures, detail, 0, tried && count > 1, count, failedMove, 0);
  }
}
