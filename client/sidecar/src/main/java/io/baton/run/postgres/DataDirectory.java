package io.baton.run.postgres;

import io.baton.run.postgres.decision.ClusterState;
import io.baton.run.postgres.decision.LocalTimelines;
import io.baton.run.postgres.decision.Promotions;
import io.baton.run.postgres.decision.TimelineHistory;
import io.baton.run.postgres.decision.Wal;
import io.baton.run.postgres.io.StateFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The layout of the data directory, and what its files say without a running server. */
record DataDirectory(Path path) {
  /**
   * Begins the name of everything that the recipe keeps among the database's files. Base backups
   * skip such names, and so does {@code pg_rewind} below the top level.
   */
  static final String PRIVATE = "pgsql_tmp.";

  /** The recipe's own directory. The data directory may be the only writable place. */
  static final String STATE = PRIVATE + "baton";

  /**
   * The first fields of {@code pg_control}, which every supported version has at the same place.
   */
  record ControlHeader(long system, ClusterState state, long checkpoint) {}

  Path resolve(String name) {
    return path.resolve(name);
  }

  Path state() {
    return path.resolve(STATE);
  }

  Path state(String name) {
    return state().resolve(name);
  }

  Path wal() {
    return path.resolve("pg_wal");
  }

  Path control() {
    return path.resolve("global/pg_control");
  }

  /**
   * Returns the file that says whether a WAL file is {@code ready} for the archive or {@code done}.
   */
  Path archiveStatus(String name, String status) {
    return wal().resolve("archive_status/" + name + "." + status);
  }

  /** Returns the names of the WAL files that wait for PostgreSQL's archiver. */
  List<String> readyFiles() throws IOException {
    return StateFiles.list(wal().resolve("archive_status")).stream()
        .filter(name -> name.matches("(" + Wal.ARCHIVED_NAME + ")\\.ready"))
        .map(name -> name.substring(0, name.lastIndexOf('.')))
        .toList();
  }

  /** Keeps PostgreSQL's archiver away from a WAL file. */
  void markArchived(String name) throws IOException {
    StateFiles.touch(archiveStatus(name, "done"));
    Files.deleteIfExists(archiveStatus(name, "ready"));
  }

  ControlHeader controlHeader() throws IOException {
    ByteBuffer bytes =
        ByteBuffer.wrap(Files.readAllBytes(control())).order(ByteOrder.nativeOrder());
    ClusterState state =
        ClusterState.of(bytes.limit() < 40 ? -1 : bytes.getInt(16))
            .orElseThrow(() -> new IOException(control() + " is damaged"));
    return new ControlHeader(bytes.getLong(0), state, bytes.getLong(32));
  }

  /** Where the recovery of a backup or of a rewound copy begins. */
  record BackupStart(long timeline, long offset) {}

  /** Reads {@code backup_label}, which exists until the recovery has read its first checkpoint. */
  Optional<BackupStart> backupStart() throws IOException {
    Matcher line =
        Pattern.compile("START WAL LOCATION: (\\S+) \\(file (" + Wal.SEGMENT_NAME + ")")
            .matcher(StateFiles.read(resolve("backup_label")));
    return line.find()
        ? Optional.of(new BackupStart(Wal.timelineOf(line.group(2)), Wal.parseLsn(line.group(1))))
        : Optional.empty();
  }

  LocalTimelines timelines() throws IOException {
    long known = backupStart().map(BackupStart::timeline).orElse(1L);
    long withWal = known;
    for (String name : StateFiles.list(wal())) {
      if (Wal.isSegment(name)) {
        withWal = Math.max(withWal, Wal.timelineOf(name));
      } else if (Wal.isHistory(name)) {
        known = Math.max(known, Wal.timelineOf(name));
      }
    }
    return new LocalTimelines(
        withWal,
        TimelineHistory.parse(known, StateFiles.read(wal().resolve(Wal.historyName(known)))),
        Promotions.parse(StateFiles.read(state("promotions"))));
  }

  void savePromotions(Promotions promotions) throws IOException {
    StateFiles.writeDurably(state("promotions"), promotions + "\n");
  }

  /** Records a promotion to the timeline. */
  void recordPromotion(long timeline) throws IOException {
    LocalTimelines local = timelines();
    savePromotions(
        local.promotions().upTo(local.history().newest()).with(timeline, DataIdentity.random()));
  }

  /** Returns whether the data or the WAL has less than this much free space. */
  boolean hasLessSpaceThan(long bytes) {
    return Stream.of(path.toFile(), wal().toFile())
        .anyMatch(file -> file.getUsableSpace() < bytes && file.getTotalSpace() > 0);
  }

  /** Returns the file into which a segment from elsewhere is written. */
  Path incomingSegment() {
    return wal().resolve(PRIVATE + "segment");
  }

  /** Gives the {@link #incomingSegment} to the recovery. This node will not archive it. */
  void installSegment(String name) throws IOException {
    StateFiles.sync(incomingSegment());
    markArchived(name);
    StateFiles.rename(incomingSegment(), wal().resolve(name));
    StateFiles.sync(wal());
  }

  @Override
  public String toString() {
    return path.toString();
  }
}
