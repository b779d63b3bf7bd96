package io.baton.coordinator.raft.segment;

import io.baton.coordinator.disk.DataDirectory;
import io.baton.coordinator.disk.DurableFiles;
import io.baton.coordinator.disk.UnusableDirectoryException;
import io.baton.coordinator.service.SnapshotStore.Position;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the part of the log that does not connect to the newest snapshot, before Ratis starts.
 *
 * <p>A crash during the installation of a snapshot leaves a log that ends before the snapshot, or
 * contradicts it. Ratis keeps such a log (Ratis pitfall 41). It then cannot append to it, or sends
 * its entries to followers although they were never committed.
 */
public final class LogAlignment {
  private static final Logger LOG = LoggerFactory.getLogger(LogAlignment.class);

  private LogAlignment() {}

  /**
   * Aligns the log. A crash in this method leads to the same result at the next start.
   *
   * @param segments all segments, oldest first
   * @param snapshot the newest snapshot's position, with the index -1 if there is none
   * @return the remaining segments
   * @throws UnusableDirectoryException if entries after the snapshot are missing
   */
  public static List<Segment> run(Path current, List<Segment> segments, Position snapshot)
      throws IOException {
    requireNoGap(segments, snapshot);
    List<Segment> kept = connected(segments.stream().filter(s -> !s.isEmpty()).toList(), snapshot);
    for (int i = segments.size() - 1; i >= 0; i--) {
      Segment segment = segments.get(i);
      if (!kept.contains(segment)) {
        Files.delete(segment.file());
        DurableFiles.sync(current);
        LOG.warn(
            "deleted log segment {}, which {}",
            segment.file(),
            segment.isEmpty() ? "was never written" : "the newest snapshot supersedes");
      }
    }
    return kept;
  }

  private static void requireNoGap(List<Segment> segments, Position snapshot)
      throws UnusableDirectoryException {
    long next = snapshot.index() + 1;
    for (Segment segment : segments) {
      if (segment.firstIndex() > next) {
        throw new UnusableDirectoryException(
            "entries are missing before the log segment %s: no snapshot or segment has the index %d. %s"
                .formatted(segment.file(), next, DataDirectory.rejoinAdvice()));
      }
      next = Math.max(next, segment.lastIndex() + 1);
    }
  }

  /**
   * Returns the consecutive segments around the snapshot's last entry, or else those that begin
   * right after it.
   */
  private static List<Segment> connected(List<Segment> segments, Position snapshot) {
    int firstConsecutive = 0;
    for (int i = 0; i < segments.size(); i++) {
      Segment segment = segments.get(i);
      if (i > 0 && segments.get(i - 1).lastIndex() + 1 != segment.firstIndex()) {
        firstConsecutive = i;
      }
      if (segment.contains(snapshot)) {
        return segments.subList(firstConsecutive, segments.size());
      }
      if (segment.firstIndex() == snapshot.index() + 1) {
        return segments.subList(i, segments.size());
      }
    }
    return List.of();
  }
}
