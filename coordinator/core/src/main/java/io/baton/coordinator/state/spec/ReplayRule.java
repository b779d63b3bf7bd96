package io.baton.coordinator.state.spec;

/**
 * The decisions that each {@linkplain FeatureLevel feature level} has changed. A log holds commands
 * and not their results, so an entry must be decided as it was when it was written, or its replay
 * gives another state. A guard such as {@code cluster.has(ReplayRule.JOBS)} is false only below the
 * rule's level. No cluster serves below level 6, so the guards up to that level act only when
 * stored data is replayed or restored. They stay for good, and only {@code state} may read them.
 *
 * <p>To change a decision, add a constant with the level that is not released yet, and guard the
 * new behavior with it. A new command or field also needs {@code Command.neededLevel}.
 *
 * <p>Only the level is stored, so a rule can be renamed or split. The level of a released rule must
 * never change, which {@code RecordedLogTest} checks.
 */
public enum ReplayRule {
  /** Placement rules that consider other groups, hosts and zones. */
  PLACEMENT_ACROSS_GROUPS(2),
  /** Placement that avoids members that have failed. */
  PLACEMENT_BY_FAILURES(2),
  /** The {@code gather} delay before a group's first grant. */
  GATHER_DELAY(2),
  /** Slots that are reserved for a member that is restarting. */
  RETURNING_MEMBERS(2),
  /** Retained history per group, which a busy group cannot displace. */
  GROUP_HISTORY(2),
  /** Responses for retries that are kept per client. */
  RESPONSES_PER_CLIENT(2),
  /** Restores from a backup. An older backup is restored at this level. */
  RESTORES(2),
  /** A stored state that names its level, and that the first release therefore refuses. */
  STORED_LEVEL(2),

  /** Planned handovers that keep the lease valid while the holder finishes its work. */
  GRACEFUL_RELEASES(3),
  /** A {@code demote-deadline} of more than one hour. */
  LONG_DEMOTE_DEADLINES(3),
  /** Run records of jobs. */
  JOBS(3),
  /** An operator's release of a lock. */
  LOCK_REVOCATION(3),
  /** A record of which groups use locks. */
  LOCK_USE_RECORDED(3),
  /** Crash reports. */
  CRASH_WITNESS(3),
  /** Rejection of settings that are unsafe for a group's floating IP address. */
  FLOATING_IP_CHECK(3),

  /** A choice of the primary in which the data comes before any policy. */
  DATA_BEFORE_POLICY(4),
  /** Runs that an operator requests, and suspended jobs. */
  JOB_CONTROLS(4),
  /** The recent runs of a job. */
  JOB_RUN_HISTORY(4),
  /** Reviews of a job's deadlines, and the problems that they find. */
  JOB_REVIEWS(4),
  /** Jobs that prefer fit instances. */
  JOBS_PREFER_FIT_MEMBERS(4),
  /** Drains that halt if a successor fails to start. */
  DRAIN_HALTS_ON_FAILURE(4),
  /** The search for the next group of a drain continues where it ended. */
  DRAIN_SEARCH_RESUMES(4),
  /** Consecutive reports about a sharded group's slots share one evaluation. */
  BATCHED_SHARD_REPORTS(4),
  /** Lock epochs that skip ahead of the clock in every restore. */
  RESTORE_ADVANCES_LOCK_EPOCHS(4),
  /** The rejection of a TTL that is too short for {@code baton run --unit}. */
  MIN_TTL_CHECK(4),
  /** Separate history limits. */
  HISTORY_LANES(4),
  /** Sweeps, and the end of unused names. */
  NAME_LIFETIMES(4),
  /**
   * A manual or paused group waits for an operator if its holder fails to resume after an abort.
   */
  ABORT_ENDS_HANDOVER(4),

  /**
   * Planned moves avoid members that cannot work, and return the role if the successor fails. New
   * releases get a trial.
   */
  WORKING_SUCCESSORS(5),
  /** A group for jobs and locks is not reported as down after a restore. */
  RESTORE_KEEPS_UNUSED_SLOTS(5),
  /** A failing slot is retried alone. */
  SLOT_FAILURES(5),
  /** Replacing all members one by one costs at most two handovers. */
  PLACEMENT_BY_AGE(5),

  /** A start after a failure of the work must be confirmed, so a crash loop is reported as down. */
  CONFIRMED_RESTARTS(6),
  /** A member that keeps failing gives way to a standby, whatever its priority. */
  CRASH_LOOPS_YIELD(6),
  /**
   * A member whose work hangs is no last resort, and no handover waits for it. The retained history
   * has the evidence.
   */
  HUNG_MEMBERS(6),
  /**
   * The former holder stays the last resort after a planned move. Failed moves are retried at
   * growing intervals, and a sharded group tries a member with one slot.
   */
  PROBATION(6),
  /** A drain waits only for the first move to each host to settle, and halts if a role returns. */
  DRAINS_TRY_HOSTS(6),
  /** The role stays where it is if a check fails on every member. */
  SHARED_CHECK_FAILURES(6),
  /** A rollout ID gets a new trial if it returns after another has served. */
  ROLLOUTS_PER_DEPLOYMENT(6),
  /**
   * A holder that has worked on its peers' promises resumes its lease after a partition or a
   * restore.
   */
  LEASE_CLAIMS(6),

  /** The raise removes {@code disconnect-grace} from every group that has stored one. */
  NO_DISCONNECT_GRACE(7),
  /** The raise extends every stored {@code lock-delay} to the group's locks and job runs. */
  LOCK_DELAY_COVERS_LOCKS(7),
  /** The raise gives every replicated group progress deadlines and a last-standby-timeout. */
  PROGRESS_COUNTS(7),
  /** After an operator has given up a holder, the next grant waits for its peers' promises. */
  GRANTS_WAIT_FOR_PROMISES(7),
  /** A new setting is refused if a member does not support it, and so is such a new member. */
  UNSUPPORTED_SETTINGS(7),
  /**
   * Members report typed conditions, and their track records decide who tries next. The rules that
   * this replaces are in {@code Level6FailureChanges} and {@code Level6FailureRules}.
   */
  TRACK_RECORDS(7),
  /** A grant that waits for a silent peer follows that peer's join of any group at once. */
  JOIN_ENDS_SILENCE(7),
  /** A member with an obstacle is the last resort in a group with replicated data too. */
  OBSTACLES_OF_REPLICAS(7),
  /** An in-sync standby must restart with all that it had received, and not only applied. */
  STANDBYS_KEEP_RECEIVED_LOG(7),
  /** The first report after a resumed lease can end the preparation for a handover. */
  RESUMED_HOLDERS_PREPARE(7),
  /** The times in which a slot had no working holder are recorded. */
  INCIDENTS(7),
  /** An HTTP check can have more than a URL. */
  HTTP_CHECK_OPTIONS(7),
  /** A change of a group's settings records their old and new values. */
  CHANGED_SETTINGS(7);

  private final int level;

  ReplayRule(int level) {
    this.level = level;
  }

  /** Returns the lowest feature level at which this rule applies. */
  public int level() {
    return level;
  }

  /** Returns whether this rule applies at the given level. */
  public boolean isIn(int featureLevel) {
    return featureLevel >= level;
  }
}
