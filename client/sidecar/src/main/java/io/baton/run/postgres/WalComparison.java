package io.baton.run.postgres;

import io.baton.run.postgres.decision.ClusterState;
import io.baton.run.postgres.decision.ControlData;
import io.baton.run.postgres.decision.LocalTimelines;
import io.baton.run.postgres.decision.PrimaryState;
import io.baton.run.postgres.decision.Repair;
import io.baton.run.postgres.decision.ServerState;
import io.baton.run.postgres.decision.Wal;
import io.baton.run.postgres.io.Request;
import io.baton.run.postgres.io.StateFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.Optional;

/**
 * Compares a running standby's WAL with its primary's, and fetches from the archive what the
 * primary has removed. The server itself never reads the archive, so its offset grows only while it
 * follows.
 */
final class WalComparison {
  /** How many segments are fetched before the server gets to replay them. */
  private static final int BATCH = 8;

  private static final int COMPARED_BYTES = 512;

  private final Node node;
  private final PrimaryServer source;
  private final Request request;
  private long lastFetchedSegment = -1;
  private boolean attached;

  WalComparison(Node node, PrimaryServer source, Request request) {
    this.source = source;
    this.node = node;
    this.request = request;
  }

  long lastFetchedSegment() {
    return lastFetchedSegment;
  }

  /** Notes that the standby has passed the comparison, and may now connect to the primary. */
  void markAttached() {
    attached = true;
  }

  /**
   * Returns true if the standby can continue with the primary's WAL, and false if that is not known
   * yet.
   *
   * @param standby empty if the server does not accept connections yet
   */
  boolean canStream(Optional<ServerState> standby, PrimaryState primary)
      throws IOException, InterruptedException, RepairNeededException {
    if (standby.isEmpty()) {
      return canStreamWhileInconsistent(primary);
    }
    ServerState own = standby.get();
    requireNotDiverged(own.replayed(), primary);
    if (own.isOutOfWal()) {
      // Before that, the next record may be complete, and the copy has then diverged.
      requireNoIncompleteRecord(own.replayed(), primary);
      copyUnstreamable(own.replayed(), primary);
      fetchFrom(primary.wal().segmentAt(own.replayed()), primary);
      return true;
    }
    return ProbeAction.hasReplayedLocalWal(node.data, own)
        && !node.data.timelines().hasDiverged(own.keptOffset(), primary);
  }

  /**
   * Compares the last bytes before the offset with the primary's. Two copies of one machine image
   * have the same system identifier and timeline, so nothing else shows that each has its own WAL.
   */
  void requireSameWal(long end, PrimaryState primary)
      throws IOException, InterruptedException, RepairNeededException {
    requireNotDiverged(end, primary);
    Wal wal = primary.wal();
    long segment = wal.segmentAt(end - 1);
    String name = node.data.timelines().history().fileOf(segment, wal);
    if (!WalRecords.hasSegment(node.data, name, wal)) {
      return;
    }
    long to = end - segment * wal.segmentBytes();
    long from = Math.max(0, to - COMPARED_BYTES);
    byte[] other = source.readWal(primary.history().fileOf(segment, wal), from, to - from);
    try (InputStream own = Files.newInputStream(node.data.wal().resolve(name))) {
      own.skipNBytes(from);
      if (!Arrays.equals(own.readNBytes(other.length), other)) {
        throw new RepairNeededException(Repair.CLONE, "its WAL differs from the primary's");
      }
    }
  }

  /** A rewound or restored copy can need WAL from the primary before it accepts connections. */
  private boolean canStreamWhileInconsistent(PrimaryState primary)
      throws IOException, InterruptedException, RepairNeededException {
    Wal wal = primary.wal();
    Optional<DataDirectory.BackupStart> label = node.data.backupStart();
    if (label.isPresent()) {
      // The server removes the label once it has read the checkpoint, which may need the primary.
      requireNotDiverged(label.get().offset(), primary);
      copyUnstreamable(label.get().offset(), primary);
      fetchFrom(firstMissing(wal.segmentAt(label.get().offset()), primary), primary);
      return true;
    } else if (node.data.controlHeader().state() != ClusterState.IN_ARCHIVE_RECOVERY) {
      return false;
    }
    ControlData control = node.configuration.control();
    requireNotDiverged(Math.max(node.localWal.lastEnd().orElse(0), control.offset()), primary);
    copyUnstreamable(control.redo(), primary);
    long reached = wal.segmentAt(control.offset());
    if (control.isRestoringBackup()) {
      fetchFrom(firstMissing(wal.segmentAt(control.redo()), primary), primary);
    } else if (StateFiles.list(node.data.wal()).stream()
        .noneMatch(name -> Wal.isSegment(name) && wal.segmentOf(name) == reached)) {
      fetchFrom(reached, primary);
    }
    return true;
  }

  private void requireNotDiverged(long offset, PrimaryState primary)
      throws IOException, RepairNeededException {
    LocalTimelines own = node.data.timelines();
    if (attached ? own.hasDivergedWal(offset, primary) : own.hasDiverged(offset, primary)) {
      throw new RepairNeededException(Repair.REWIND, "this copy has WAL that the primary lacks");
    }
  }

  private void requireNoIncompleteRecord(long replayed, PrimaryState primary)
      throws IOException, InterruptedException, RepairNeededException {
    Optional<IncompleteRecord> rest = IncompleteRecord.at(replayed, node.data, primary);
    if (rest.isPresent()
        && rest.get().reachesEndOfSegment((int) node.server.row("SHOW wal_block_size").number(0))) {
      StateFiles.write(node.data.state("trim-at"), replayed + "\n");
      throw new RepairNeededException(
          Repair.TRIM, "this copy ends in a part of a record that the primary has discarded");
    }
  }

  private long firstMissing(long from, PrimaryState primary) throws IOException {
    Wal wal = primary.wal();
    long segment = from;
    while (WalRecords.hasSegment(node.data, primary.history().fileOf(segment, wal), wal)) {
      segment++;
    }
    return segment;
  }

  /** Copies the WAL that the primary has but cannot stream, up to the last promotion within it. */
  private void copyUnstreamable(long offset, PrimaryState primary)
      throws IOException, InterruptedException {
    Wal wal = primary.wal();
    for (long segment : primary.history().unstreamableSegments(offset, wal)) {
      String name = primary.history().fileOf(segment, wal);
      if (segment >= primary.oldestSegment() && !Files.exists(node.data.wal().resolve(name))) {
        long bytes = primary.history().beginOf(Wal.timelineOf(name)) % wal.segmentBytes();
        source.copyWal(name, bytes, wal, node.data.incomingSegment());
        node.data.installSegment(name);
        request.log("Copied the beginning of " + name + ", in which several promotions took place");
      }
    }
  }

  /** Fetches the next segments that the primary has removed, if there are any. */
  private void fetchFrom(long needed, PrimaryState primary)
      throws IOException, InterruptedException, RepairNeededException {
    if (lastFetchedSegment >= needed + BATCH) {
      return;
    }
    long first = Math.max(needed, lastFetchedSegment + 1);
    for (long segment = first;
        segment < Math.min(first + BATCH, primary.oldestSegment());
        segment++) {
      String name = primary.history().fileOf(segment, primary.wal());
      if (!node.archive.fetch(name, primary.wal())) {
        throw new RepairNeededException(
            Repair.CLONE,
            "the primary has removed WAL that this copy needs, and no archive has " + name);
      } else if (lastFetchedSegment < 0) {
        request.log(
            "Restoring WAL that the primary has removed from the archive, from " + name + " on");
      }
      lastFetchedSegment = segment;
    }
  }
}
