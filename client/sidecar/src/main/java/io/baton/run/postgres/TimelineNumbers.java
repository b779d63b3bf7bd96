package io.baton.run.postgres;

import io.baton.run.postgres.decision.TimelineHistory;
import io.baton.run.postgres.decision.Wal;
import io.baton.run.postgres.io.Request;
import io.baton.run.postgres.io.StateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Keeps a promotion from reusing the number of a timeline that only the archive knows, because its
 * primary failed before this standby heard of it. The files of both would have the same names.
 *
 * <p>PostgreSQL takes the first number without a history file. It has no {@code restore_command}
 * here, so each number in the archive gets an empty history file, which is no child of any
 * timeline.
 */
final class TimelineNumbers {
  private static final String PLACEHOLDER =
      "# Baton skipped this timeline, which the archive has.\n";

  private TimelineNumbers() {}

  /** Returns the timeline that a promotion will begin. */
  static long reserve(Node node, long offset, Request request)
      throws IOException, InterruptedException {
    TimelineHistory history = node.data.timelines().history();
    long next = history.newest() + 1;
    try {
      boolean archives = !node.configuration.lastValidSetting("archive_mode").equals("off");
      while (archives && node.archive.hasTimeline(next)) {
        StateFiles.writeDurably(node.data.wal().resolve(Wal.historyName(next)), PLACEHOLDER);
        // The other promotion may have archived this segment as a .partial file already.
        Wal wal = node.configuration.control().wal();
        node.data.markArchived(history.fileOf(wal.segmentAt(offset), wal));
        next++;
      }
    } catch (IOException e) {
      request.log(
          "Cannot look for timeline " + next + " in the archive: " + PostgresRecipe.describe(e));
    }
    return next;
  }

  /**
   * Removes the placeholders after the newest real timeline. PostgreSQL would try to follow them.
   */
  static void removeUnusedPlaceholders(DataDirectory data) throws IOException {
    List<String> names = StateFiles.list(data.wal()).stream().filter(Wal::isHistory).toList();
    for (int i = names.size() - 1; i >= 0; i--) {
      Path file = data.wal().resolve(names.get(i));
      if (!StateFiles.read(file).equals(PLACEHOLDER)) {
        return;
      }
      Files.delete(file);
    }
  }
}
