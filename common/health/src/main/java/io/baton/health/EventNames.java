package io.baton.health;

/**
 * The types of history events that clients act on. The API carries a type as text, so that a client
 * can display one that it does not know. A test compares these names with the coordinator's {@code
 * HistoryEvent.Type}.
 */
public final class EventNames {
  public static final String GROUP_CREATED = "GROUP_CREATED";
  public static final String GROUP_DELETED = "GROUP_DELETED";
  public static final String GROUP_REMOVED = "GROUP_REMOVED";
  public static final String MEMBER_JOINED = "MEMBER_JOINED";
  public static final String MEMBER_GONE = "MEMBER_GONE";
  public static final String READINESS_CHANGED = "READINESS_CHANGED";
  public static final String LEASE_GRANTED = "LEASE_GRANTED";
  public static final String LEASE_STARTED = "LEASE_STARTED";
  public static final String LEASE_CONFIRMED = "LEASE_CONFIRMED";
  public static final String LEASE_RESUMED = "LEASE_RESUMED";
  public static final String LEASE_REVOKED = "LEASE_REVOKED";
  public static final String LEASE_ENDED = "LEASE_ENDED";
  public static final String MEMBER_DRAINED = "MEMBER_DRAINED";
  public static final String MEMBER_UNDRAINED = "MEMBER_UNDRAINED";
  public static final String HOST_DRAINED = "HOST_DRAINED";
  public static final String HOST_UNDRAINED = "HOST_UNDRAINED";
  public static final String SWITCHOVER_PLANNED = "SWITCHOVER_PLANNED";
  public static final String SWITCHOVER_DROPPED = "SWITCHOVER_DROPPED";
  public static final String CLUSTER_RESTORED = "CLUSTER_RESTORED";
  public static final String LEASE_RELEASE_REQUESTED = "LEASE_RELEASE_REQUESTED";
  public static final String LEASE_RELEASE_OVERDUE = "LEASE_RELEASE_OVERDUE";
  public static final String LEASE_RELEASE_STALLED = "LEASE_RELEASE_STALLED";
  public static final String LEASE_RELEASE_ABORTED = "LEASE_RELEASE_ABORTED";
  public static final String CATCH_UP_TIMED_OUT = "CATCH_UP_TIMED_OUT";
  public static final String ZONE_DRAINED = "ZONE_DRAINED";
  public static final String ZONE_UNDRAINED = "ZONE_UNDRAINED";

  private EventNames() {}
}
