package io.baton.run.postgres.decision;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** The output of {@code pg_controldata} in the C locale. */
public record ControlData(Map<String, String> fields) {
  /**
   * The settings that must be at least as high on a standby as on its primary, and their fields.
   */
  private static final Map<String, String> LIMITS =
      Map.of(
          "max_connections", "max_connections setting",
          "max_worker_processes", "max_worker_processes setting",
          "max_wal_senders", "max_wal_senders setting",
          "max_prepared_transactions", "max_prepared_xacts setting",
          "max_locks_per_transaction", "max_locks_per_xact setting");

  /** The value of the counter for unlogged GiST indexes before its first use. */
  private static final long FIRST_FAKE_LSN = 1000;

  public static ControlData parse(String output) {
    Map<String, String> fields = new HashMap<>();
    for (String line : output.lines().toList()) {
      int colon = line.indexOf(':');
      if (colon > 0) {
        fields.put(line.substring(0, colon), line.substring(colon + 1).strip());
      }
    }
    return new ControlData(Map.copyOf(fields));
  }

  public static boolean isLimit(String setting) {
    return LIMITS.containsKey(setting);
  }

  /** Returns the limits of the primary that wrote the WAL which was replayed last, by setting. */
  public Map<String, Long> limits() {
    Map<String, Long> limits = new TreeMap<>();
    LIMITS.forEach((setting, name) -> limits.put(setting, Long.parseLong(field(name))));
    return limits;
  }

  public long checkpointTimeline() {
    return Long.parseLong(field("Latest checkpoint's TimeLineID"));
  }

  /** Returns where a recovery begins. */
  public long redo() {
    return Wal.parseLsn(field("Latest checkpoint's REDO location"));
  }

  /** Returns where the latest checkpoint's record begins. */
  public long checkpoint() {
    return Wal.parseLsn(field("Latest checkpoint location"));
  }

  /** Returns the latest offset that is known to lie between two records. */
  public long lastKnownRecordBoundary() {
    return Math.max(checkpoint(), Wal.parseLsn(field("Minimum recovery ending location")));
  }

  public int walPageBytes() {
    return Integer.parseInt(field("WAL block size"));
  }

  /** Returns the number of which the offset of each record is a multiple. */
  public int alignment() {
    return Integer.parseInt(field("Maximum data alignment"));
  }

  /** Returns the offset that the data files have reached. */
  public long offset() {
    return Math.max(checkpoint() + 1, lastKnownRecordBoundary());
  }

  /** Returns whether the files come from a backup or a rewind, and are not consistent yet. */
  public boolean isRestoringBackup() {
    return Wal.parseLsn(field("Backup start location")) != 0;
  }

  /** Returns whether pages of unlogged GiST indexes depend on a counter that recovery resets. */
  public boolean hasUsedFakeLsns() {
    return Wal.parseLsn(field("Fake LSN counter for unlogged rels")) > FIRST_FAKE_LSN;
  }

  /** Returns whether the server last ran with a WAL from which no standby can start. */
  public boolean hasMinimalWal() {
    return field("wal_level setting").equals("minimal");
  }

  public Wal wal() {
    return new Wal(Long.parseLong(field("Bytes per WAL segment")));
  }

  private String field(String name) {
    String value = fields.get(name);
    if (value == null) {
      throw new IllegalArgumentException("pg_controldata did not print \"" + name + "\"");
    }
    return value;
  }
}
