package io.baton.coordinator.state.model;

/**
 * A part of a group's retained history that has a size limit of its own, so that frequent events
 * displace only events of their own kind. An event is stored with its lane.
 *
 * <p>The rules for lanes can therefore change without moving stored events. A lane per job would
 * have no useful bound. A sharded group retains aborts, but not release requests, because those of
 * one drain could displace its whole history.
 */
public enum HistoryLane {
  /** Operators' actions, every type without another lane, and all events below feature level 4. */
  GENERAL(0),
  /** Which member was active, and why. */
  LEASES(1),
  /** The first problem of each kind that a job has on a day. */
  JOB_PROBLEMS(2),
  /** The further problems of jobs on the same day. */
  REPEATED_JOB_PROBLEMS(3),
  /** The events that every restart of a member causes. */
  MEMBERSHIP(4),
  /** The tries of a member whose work loops, which come every few seconds. */
  CRASH_LOOPS(5);

  private final int code;

  HistoryLane(int code) {
    this.code = code;
  }

  /** Returns the number that identifies the lane on disk. */
  public int code() {
    return code;
  }

  /** Returns the lane for a type of event, before repetitions are considered. */
  static HistoryLane of(HistoryEvent.Type type) {
    return switch (type) {
      case MEMBER_JOINED, MEMBER_GONE, MEMBER_RETURNS, IN_SYNC_CHANGED -> MEMBERSHIP;
      case JOB_MISSED,
          JOB_FAILED,
          JOB_INTERRUPTED,
          JOB_OVERRUN,
          JOB_FUTURE_RECORD,
          JOB_RESCHEDULED,
          JOB_RETIRED,
          JOB_SCHEDULE_CONFLICT ->
          JOB_PROBLEMS;
      case LEASE_GRANTED,
          LEASE_STARTED,
          LEASE_RESUMED,
          WORK_RESTARTED,
          CLAIM_AWAITED,
          LEASE_RELEASE_REQUESTED,
          LEASE_RELEASE_OVERDUE,
          LEASE_RELEASE_STALLED,
          LEASE_RELEASE_ABORTED,
          LEASE_REVOKED,
          LEASE_ENDED,
          FAILOVER_WITHHELD,
          AGREEMENT_ENDED,
          CATCH_UP_TIMED_OUT,
          REPLICA_DATA_CHANGED ->
          LEASES;
      default -> GENERAL;
    };
  }
}
