package io.baton.health;

import io.baton.proto.v1.JobRecord;

/** The rules by which the admin client, the CLI and the status page assess a job's run record. */
public final class JobHealth {
  private JobHealth() {}

  /**
   * Returns whether a due time was reported as missed, and neither it nor a later one has been
   * claimed since.
   */
  public static boolean isOverdue(JobRecord job) {
    return job.getMissedDueMillis() > job.getDueMillis();
  }
}
