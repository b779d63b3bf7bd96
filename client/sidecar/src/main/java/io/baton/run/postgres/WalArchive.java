package io.baton.run.postgres;

import io.baton.run.postgres.decision.ServerSettings;
import io.baton.run.postgres.decision.Wal;
import io.baton.run.postgres.io.Programs;
import io.baton.run.recipe.ProgramRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;

/**
 * Runs the user's {@code archive_command} and {@code restore_command}. Thread-safe.
 *
 * <p>The server never runs {@code restore_command}. Otherwise readiness would depend on the
 * archive's latency, and the offset of a detached standby could grow.
 */
record WalArchive(
    DataDirectory data, Programs programs, Configuration configuration, WalSpool spool) {
  private static final Duration TRANSFER_TIMEOUT = Duration.ofMinutes(5);

  /** Limits how long the archive can delay a promotion. */
  private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(5);

  boolean canRestore() throws IOException, InterruptedException {
    return !configuration.lastValidSetting("restore_command").isEmpty();
  }

  /** Archives a file of the spool. Returns the reason for a failure, or an empty string. */
  String push(String command, String name) throws IOException, InterruptedException {
    String path = data.path().relativize(spool.file(name)).toString();
    ProgramRunner.Result result =
        programs.shell(
            data.path(), ServerSettings.expand(command, name, path), Map.of(), TRANSFER_TIMEOUT);
    return result.isSuccess() ? "" : Programs.summary(result);
  }

  /**
   * Returns whether the archive has a file of the spool, with the same content if that is known.
   */
  boolean hasSpooled(String name) throws IOException, InterruptedException {
    Path copy = data.state(DataDirectory.PRIVATE + "comparison");
    try {
      return restore(name, copy, TRANSFER_TIMEOUT)
          && (!Files.exists(spool.file(name)) || Files.mismatch(copy, spool.file(name)) < 0);
    } finally {
      Files.deleteIfExists(copy);
    }
  }

  /** Returns whether the archive knows a timeline with this number. */
  boolean hasTimeline(long timeline) throws IOException, InterruptedException {
    Path copy = data.state(DataDirectory.PRIVATE + "history");
    try {
      return restore(Wal.historyName(timeline), copy, LOOKUP_TIMEOUT);
    } finally {
      Files.deleteIfExists(copy);
    }
  }

  /**
   * Puts a segment from the spool or the archive into {@code pg_wal}. Returns false if there is
   * none.
   */
  boolean fetch(String name, Wal wal) throws IOException, InterruptedException {
    Path copy = data.incomingSegment();
    try {
      if (Files.exists(spool.file(name))) {
        Files.copy(spool.file(name), copy, StandardCopyOption.REPLACE_EXISTING);
      } else if (!restore(name, copy, TRANSFER_TIMEOUT) || Files.size(copy) != wal.segmentBytes()) {
        return false;
      }
      data.installSegment(name);
      return true;
    } finally {
      Files.deleteIfExists(copy);
    }
  }

  private boolean restore(String name, Path target, Duration timeout)
      throws IOException, InterruptedException {
    String command = configuration.lastValidSetting("restore_command");
    if (command.isEmpty()) {
      return false;
    }
    Files.deleteIfExists(target);
    // pgBackRest resolves a relative path against the directory into which it restored the backup.
    // Most commands do not quote %p, however.
    Path path = target.toString().matches("[\\w./-]+") ? target : data.path().relativize(target);
    String line = ServerSettings.expand(command, name, path.toString());
    return programs.shell(data.path(), line, Map.of(), timeout).isSuccess() && Files.exists(target);
  }
}
