package io.baton.files.internal;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * The table of a group's single-valued settings, in the order in which a group file lists them. A
 * constant's name is its key.
 *
 * <p>A setting that was added after the first release also has a feature level and a default.
 * Replicated decisions depend on both, so they must never change, and this class must depend only
 * on the JDK.
 */
public enum GroupKey {
  MODE(Section.GROUP, "mode", Unit.WORD),
  SLOTS(Section.GROUP, "slots", Unit.NUMBER),
  MIN_ACTIVE(Section.GROUP, "min_active", Unit.NUMBER),
  TTL(Section.GROUP, "ttl_millis", Unit.DURATION),
  KEEPALIVE(Section.GROUP, "keepalive_millis", Unit.DURATION),
  PROMOTE_DEADLINE(Section.GROUP, "promote_millis", Unit.DURATION),
  DEMOTE_DEADLINE(Section.GROUP, "demote_millis", Unit.DURATION),
  ON_DEMOTE_DEADLINE(Section.GROUP, "on_demote_deadline", Unit.WORD, 3, 1),
  MAX_SILENCE(Section.GROUP, "max_silence_millis", Unit.DURATION, 6, 0),
  FAILOVER(Section.GROUP, "failover.kind", Unit.WORD),
  DISCONNECT_GRACE(Section.GROUP, "failover.disconnect_grace_millis", Unit.DURATION),
  LOCK_DELAY(Section.GROUP, "failover.lock_delay_millis", Unit.DURATION),
  LOCK_DELAY_SCOPE(Section.GROUP, "lock_delay_scope", Unit.WORD, 4, 1),
  COOL_DOWN(Section.GROUP, "failover.cool_down_millis", Unit.DURATION),
  FLAP_BUDGET(Section.GROUP, "failover.flap_budget", Unit.NUMBER),
  FLAP_WINDOW(Section.GROUP, "failover.flap_window_millis", Unit.DURATION),
  FAILBACK(Section.GROUP, "failover.failback", Unit.WORD),
  ON_COORDINATOR_LOSS(Section.GROUP, "failover.on_coordinator_loss", Unit.WORD),
  MAX_MOVES(Section.GROUP, "max_moves", Unit.NUMBER),
  SPREAD(Section.GROUP, "spread", Unit.WORD, 2, 1),
  GATHER(Section.GROUP, "gather_millis", Unit.DURATION, 2, 3_000),
  HISTORY(Section.GROUP, "history_millis", Unit.LONG_DURATION, 2, 30 * 86_400_000L),
  RETURN_GRACE(Section.GROUP, "return_grace_millis", Unit.DURATION, 2, 10_000),
  REPLICATION(Section.GROUP, "replication", Unit.WORD, 3, 1),
  POSITION_WAIT(Section.GROUP, "position_wait_millis", Unit.DURATION, 3, 2_000),
  CATCH_UP_DEADLINE(Section.GROUP, "catch_up_deadline_millis", Unit.DURATION, 3, 3_000),
  SYNC_TIMEOUT(Section.GROUP, "sync_timeout_millis", Unit.DURATION, 3, 2_000),
  LAST_STANDBY_TIMEOUT(Section.GROUP, "last_standby_timeout_millis", Unit.DURATION, 6, 0),
  MIN_IN_SYNC(Section.GROUP, "min_in_sync", Unit.NUMBER, 4, 1),
  MAX_IN_SYNC(Section.GROUP, "max_in_sync", Unit.NUMBER, 4, 64),
  RETAIN_ABSENT(Section.GROUP, "retain_absent_millis", Unit.DURATION, 4, 1_800_000),
  DEADLINES(Section.GROUP, "deadlines", Unit.WORD, 5, 1),
  STALL_TIMEOUT(Section.GROUP, "stall_timeout_millis", Unit.DURATION, 5, 0),
  CROSS_ZONE_FAILOVER(Section.GROUP, "cross_zone_failover", Unit.WORD, 3, 1),
  MAX_LAG(Section.GROUP, "preference.max_lag", Unit.LIMIT),
  PRIORITY(Section.MEMBER, "priority", Unit.NUMBER),
  WEIGHT(Section.MEMBER, "weight", Unit.NUMBER),
  HTTP(Section.CHECK, "http.url", Unit.TEXT),
  STATUS(Section.CHECK, "http.status", Unit.TEXT, 7, 0),
  METHOD(Section.CHECK, "http.method", Unit.TEXT, 7, 0),
  BODY(Section.CHECK, "http.body", Unit.TEXT, 7, 0),
  TLS_TRUST(Section.CHECK, "http.tls_trust", Unit.TEXT, 7, 0),
  TLS_SERVER_NAME(Section.CHECK, "http.tls_server_name", Unit.TEXT, 7, 0),
  TCP(Section.CHECK, "tcp.address", Unit.TEXT),
  GRPC(Section.CHECK, "grpc.address", Unit.TEXT),
  SERVICE(Section.CHECK, "grpc.service", Unit.TEXT),
  DISK(Section.CHECK, "disk.path", Unit.TEXT),
  MIN_FREE(Section.CHECK, "disk.min_free_bytes", Unit.SIZE),
  INTERVAL(Section.CHECK, "interval_millis", Unit.DURATION),
  TIMEOUT(Section.CHECK, "timeout_millis", Unit.DURATION),
  RISE(Section.CHECK, "rise", Unit.NUMBER),
  FALL(Section.CHECK, "fall", Unit.NUMBER);

  /**
   * Where a key is written: in the group itself, or in an entry of {@code members} or {@code
   * checks}.
   */
  public enum Section {
    GROUP,
    MEMBER,
    CHECK
  }

  /** How a value is written. */
  enum Unit {
    TEXT,
    /** A value of the field's protobuf enum. */
    WORD,
    NUMBER,
    /** A number, or {@code any} for no limit. */
    LIMIT,
    DURATION,
    /** A duration that can plausibly be months long. */
    LONG_DURATION,
    /** A size with a unit, or a number of bytes. */
    SIZE
  }

  private final Section section;
  private final String field;
  private final Unit unit;
  private final int level;
  private final long defaultValue;

  GroupKey(Section section, String field, Unit unit) {
    this(section, field, unit, 1, 0);
  }

  GroupKey(Section section, String field, Unit unit, int level, long defaultValue) {
    this.section = section;
    this.field = field;
    this.unit = unit;
    this.level = level;
    this.defaultValue = defaultValue;
  }

  /** Returns the keys of a section. */
  public static List<GroupKey> in(Section section) {
    return Arrays.stream(values()).filter(key -> key.section == section).toList();
  }

  /** Returns the key as users write it, such as {@code lock-delay}. */
  public String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  Section section() {
    return section;
  }

  Unit unit() {
    return unit;
  }

  /**
   * Returns the path of the field in the section's protobuf message, such as {@code failover.kind}.
   */
  public String field() {
    return field;
  }

  /** Returns the lowest feature level at which the setting may be used. */
  public int level() {
    return level;
  }

  /**
   * Returns the default of a setting above level 1: milliseconds, or the number of an enum value.
   */
  public long defaultValue() {
    return defaultValue;
  }

  /**
   * Returns the value that a new group with replication gets in place of the usual default. It
   * suits a database, whose promotion replays a log and whose demotion writes a checkpoint.
   *
   * @throws IllegalStateException if replication does not change this setting's default
   */
  public long replicatedDefault() {
    if (defaultWithReplication() < 0) {
      throw new IllegalStateException(key() + " has only one default");
    }
    return defaultWithReplication();
  }

  /** Returns whether this setting has a {@link #replicatedDefault}, and the value is that. */
  public boolean isReplicatedDefault(long value) {
    return value == defaultWithReplication();
  }

  private long defaultWithReplication() {
    return switch (this) {
      case TTL, GATHER, LAST_STANDBY_TIMEOUT -> 10_000;
      case PROMOTE_DEADLINE -> 300_000;
      case DEMOTE_DEADLINE, STALL_TIMEOUT -> 60_000;
      case MAX_LAG -> 1 << 20;
      default -> -1;
    };
  }
}
