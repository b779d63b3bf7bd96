package io.baton.coordinator.raft;

import io.baton.coordinator.disk.DataDirectory;
import io.baton.coordinator.disk.DirectoryMarker;
import io.baton.coordinator.disk.DurableFiles;
import io.baton.coordinator.disk.UnusableDirectoryException;
import io.baton.coordinator.raft.segment.SegmentCheck;
import io.baton.coordinator.service.SnapshotStore.Position;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.server.storage.StorageImplUtils;

/**
 * Formats or validates Ratis's storage directory before Ratis starts. Formatting is a separate
 * step, and is fully durable before the marker moves to the MEMBER phase. From then on, a missing
 * log or vote file means data loss, and is never treated as a first start.
 */
final class RaftDirectory {
  private RaftDirectory() {}

  static void prepare(
      RaftConfig config,
      DataDirectory directory,
      RaftProperties properties,
      Optional<Position> snapshot)
      throws IOException {
    DirectoryMarker marker = directory.marker();
    switch (marker.phase()) {
      case EMPTY ->
          throw new IllegalStateException(
              "coordinator " + config.self() + " has not bootstrapped or joined a cluster yet");
      case DECIDED -> {
        DurableFiles.deleteTree(config.raftDirectory());
        format(config, marker.group(), properties);
        directory.markFormatted();
      }
      case MEMBER -> {
        Path group = config.groupDirectory(marker.group());
        Path current = group.resolve("current");
        if (!Files.isDirectory(current)) {
          throw new UnusableDirectoryException(
              "the Raft log directory " + group + " is missing. " + DataDirectory.rejoinAdvice());
        }
        new VoteFile(config, marker).check();
        long snapshotIndex = snapshot.map(Position::index).orElse(-1L);
        requireNoGap(current, snapshotIndex);
        SegmentCheck.run(current, snapshotIndex);
      }
    }
  }

  /**
   * Checks that no entries are missing between the snapshot and the log. Ratis would not report
   * such a gap.
   */
  private static void requireNoGap(Path current, long snapshotIndex) throws IOException {
    OptionalLong first = SegmentCheck.firstIndex(current);
    if (first.isPresent() && first.getAsLong() > snapshotIndex + 1) {
      throw new UnusableDirectoryException(
          "%s: entries are missing between the Raft log (first index: %d) and the newest snapshot (last index: %s). %s"
              .formatted(
                  current,
                  first.getAsLong(),
                  snapshotIndex < 0 ? "none" : snapshotIndex,
                  DataDirectory.rejoinAdvice()));
    }
  }

  private static void format(RaftConfig config, String group, RaftProperties properties)
      throws IOException {
    DurableFiles.createDirectory(config.raftDirectory());
    StorageImplUtils.initRaftStorage(group, StartupOption.FORMAT, properties).close();
    DurableFiles.syncTree(config.raftDirectory());
  }
}
