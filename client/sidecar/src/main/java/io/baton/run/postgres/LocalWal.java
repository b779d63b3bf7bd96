package io.baton.run.postgres;

import io.baton.run.postgres.decision.ClusterState;
import io.baton.run.postgres.decision.ControlData;
import io.baton.run.postgres.io.Deadline;
import io.baton.run.postgres.io.StateFiles;
import java.io.IOException;
import java.util.OptionalLong;

/**
 * Finds the position of a standby that cannot be queried, from its files. A standby that starts
 * during a transaction with many subtransactions accepts no connections until that has ended, or
 * until it is promoted. The same goes for a lock on a system catalog. Thread-safe.
 */
final class LocalWal {
  /** The state file with the progress of the search. Each start deletes it. */
  static final String CURSOR = "wal-cursor";

  /** Marks a cursor that has reached the end of the WAL at least once. */
  private static final String ENDED = "end";

  /** A probe must respond, so a long search continues in the next one. */
  private static final long SEARCH_MILLIS = 1_500;

  private final DataDirectory data;
  private final Configuration configuration;
  private final ServerProcesses processes;
  private final DataIdentity identity;

  LocalWal(
      DataDirectory data,
      Configuration configuration,
      ServerProcesses processes,
      DataIdentity identity) {
    this.data = data;
    this.configuration = configuration;
    this.processes = processes;
    this.identity = identity;
  }

  /** Returns the offset that a search has reached, once one has found the end of the WAL. */
  synchronized OptionalLong lastEnd() throws IOException {
    String[] saved = readCursor();
    return saved.length == 3 && saved[2].equals(ENDED)
        ? OptionalLong.of(Long.parseLong(saved[0]))
        : OptionalLong.empty();
  }

  private String[] readCursor() throws IOException {
    return StateFiles.readLine(data.state(CURSOR)).split(" ", -1);
  }

  /** Returns whether the server runs as a standby. This needs no connection. */
  boolean isStandby() throws IOException {
    return processes.postmaster().filter(one -> one.isStarting() || one.isReady()).isPresent()
        && data.controlHeader().state() == ClusterState.IN_ARCHIVE_RECOVERY;
  }

  /**
   * Continues the search, and returns the offset that a promotion would keep now if it gets there.
   * The first search waits until the server seems to wait for WAL. The result does not rely on
   * that.
   */
  synchronized OptionalLong search() throws IOException, InterruptedException {
    String[] saved = readCursor();
    if (!isStandby()
        || (saved.length != 3
            && processes.ofType("startup").stream().noneMatch(ServerProcesses::isAsleep))
        || !identity.isOwn()) {
      return OptionalLong.empty();
    }
    ControlData control = configuration.control();
    if (control.isRestoringBackup()) {
      return OptionalLong.empty();
    }
    // The data files may depend on everything before the control file's offset, so that is intact.
    WalRecords.Cursor cursor =
        saved.length == 3 && Long.parseLong(saved[0]) >= control.lastKnownRecordBoundary()
            ? new WalRecords.Cursor(Long.parseLong(saved[0]), Long.parseLong(saved[1]))
            : new WalRecords.Cursor(control.lastKnownRecordBoundary(), 0);
    Deadline deadline = Deadline.inMillis(SEARCH_MILLIS);
    try (WalRecords records = new WalRecords(data, control)) {
      WalRecords.Cursor next = records.next(cursor);
      for (; next != null && !deadline.hasPassed(); next = records.next(cursor)) {
        cursor = next;
      }
      records.flush();
      String mark = next == null || lastEnd().isPresent() ? ENDED : "more";
      StateFiles.write(
          data.state(CURSOR), cursor.offset() + " " + cursor.previous() + " " + mark + "\n");
      return next == null ? OptionalLong.of(cursor.offset()) : OptionalLong.empty();
    }
  }
}
