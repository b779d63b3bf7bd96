package io.baton.jepsen.replication;

import io.baton.jepsen.server.Postgres;
import java.util.List;
import java.util.Map;

/** A store for WAL and backups that all machines share, and that is as slow as object storage. */
interface WalArchive {
  /** Delays {@code archive_command}. */
  String ARCHIVE_DELAY = "sleep 1; ";

  /** Delays {@code restore_command}, whether or not the file exists. */
  String RESTORE_DELAY = "sleep 0.3; ";

  /** Prepares the server's machine to use the archive. */
  void install(Postgres server);

  /** Returns the lines for postgresql.conf. */
  List<String> settings();

  /** Returns the variables for {@code baton run}. */
  Map<String, String> variables();

  /** Takes a backup of a running primary. */
  void backUp(Postgres primary);

  /** Restores the first backup as a standby that replays the archive without a delay. */
  void restoreFirstBackup(Postgres target);
}
