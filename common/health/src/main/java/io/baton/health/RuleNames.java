package io.baton.health;

/**
 * The failover rules that clients act on. The API carries a rule as text, so that a client can
 * display one that it does not know. A test compares these names with the coordinator's {@code
 * FailoverRule}.
 */
public final class RuleNames {
  public static final String SYNCING = "SYNCING";
  public static final String HUNG = "HUNG";
  public static final String UNHEALTHY = "UNHEALTHY";
  public static final String DRAINED = "DRAINED";
  public static final String NEVER = "NEVER";
  public static final String NO_POSITION = "NO_POSITION";
  public static final String OLD_AGENT = "OLD_AGENT";
  public static final String STALE_POSITION = "STALE_POSITION";
  public static final String NOT_IN_SYNC = "NOT_IN_SYNC";
  public static final String UNKNOWN_DATA = "UNKNOWN_DATA";
  public static final String BEHIND_FINAL_POSITION = "BEHIND_FINAL_POSITION";
  public static final String LAGS = "LAGS";
  public static final String MAY_BE_BEHIND = "MAY_BE_BEHIND";
  public static final String OLD_COPY = "OLD_COPY";
  public static final String RESTORED = "RESTORED";
  public static final String AWAITING_PEERS = "AWAITING_PEERS";
  public static final String LOCK_DELAY = "LOCK_DELAY";
  public static final String SLOT_BACKOFF = "SLOT_BACKOFF";
  public static final String DATA_UNVERIFIED = "DATA_UNVERIFIED";
  public static final String CATCHING_UP = "CATCHING_UP";
  public static final String AWAITING_POSITIONS = "AWAITING_POSITIONS";
  public static final String FLAPPING = "FLAPPING";
  public static final String PAUSED = "PAUSED";
  public static final String MANUAL = "MANUAL";
  public static final String OBSERVE = "OBSERVE";
  public static final String AWAITING_CLAIM = "AWAITING_CLAIM";
  public static final String CROSS_ZONE = "CROSS_ZONE";
  public static final String NOT_FIRST = "NOT_FIRST";

  private RuleNames() {}
}
