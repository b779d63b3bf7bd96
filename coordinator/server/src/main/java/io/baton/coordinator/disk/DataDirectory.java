package io.baton.coordinator.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.baton.files.InputLimit;
import io.baton.tls.PrivateDirectory;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A coordinator's data directory. It is locked by one process, and has a marker file that records
 * which coordinator owns it and whether it may have voted. The marker is kept outside Ratis's own
 * directory, because Ratis silently formats that directory if it is missing (Ratis pitfall 9).
 * Thread-safe.
 */
public final class DataDirectory implements Closeable {
  /** The default directory of the scheduled backups. A restore leaves it in place. */
  public static final String BACKUPS = "backups";

  private static final String MARKER = "baton.marker";
  private static final String ORIGIN = "baton.restored";
  private static final String SET_ASIDE_PREFIX = "before-restore-";
  private static final String PARTLY_SET_ASIDE = SET_ASIDE_PREFIX + "incomplete";
  private static final String LOCK = "baton.lock";
  private static final Set<String> IGNORED_FILES =
      Set.of(
          BACKUPS,
          LOCK,
          MARKER + ".tmp",
          BootstrapOrder.FILE,
          UnfinishedRestore.FILE,
          UnfinishedRestore.FILE + ".tmp",
          "lost+found");

  private final Path path;
  private final FileChannel lock;
  private volatile DirectoryMarker marker;
  private volatile List<String> origin;

  private DataDirectory(Path path, FileChannel lock, DirectoryMarker marker) throws IOException {
    this.origin = readOrigin(path.resolve(ORIGIN));
    this.path = path;
    this.lock = lock;
    this.marker = marker;
  }

  /**
   * Locks the directory, makes it private to its owner, and writes a new marker if it is empty.
   *
   * @throws UnusableDirectoryException if the directory is in use, belongs to another coordinator,
   *     or is not a Baton data directory
   * @throws IOException if it cannot be read or written
   */
  public static DataDirectory open(Path path, String cluster, String coordinator)
      throws IOException {
    DurableFiles.createDirectory(path.toAbsolutePath());
    FileChannel lock = lock(path);
    try {
      DirectoryMarker marker = readOrCreate(path, cluster, coordinator);
      makePrivate(path);
      return new DataDirectory(path, lock, marker);
    } catch (IOException | RuntimeException e) {
      lock.close();
      throw e;
    }
  }

  /**
   * A mount point may belong to another user. All of the state is in subdirectories, so those are
   * restricted then. New ones are created private.
   */
  private static void makePrivate(Path path) throws IOException {
    if (PrivateDirectory.restrict(path)) {
      return;
    }
    try (Stream<Path> files = Files.list(path)) {
      for (Path below : files.filter(file -> Files.isDirectory(file, NOFOLLOW_LINKS)).toList()) {
        var _ = PrivateDirectory.restrict(below);
      }
    }
  }

  /** Returns whether the directory contains files that a restore would have to move aside. */
  public static boolean holdsData(Path path) throws IOException {
    return Files.isDirectory(path)
        && (!listData(path).isEmpty() || Files.exists(path.resolve(PARTLY_SET_ASIDE)));
  }

  /** Returns false if the directory has certainly never belonged to a Raft group. */
  public static boolean mayHaveJoined(Path path) {
    try {
      return DirectoryMarker.decode(InputLimit.SMALL_FILE.read(path.resolve(MARKER))).phase()
          != DirectoryMarker.Phase.EMPTY;
    } catch (IOException e) {
      return !(e instanceof NoSuchFileException);
    }
  }

  /** Returns whether a coordinator has ever used the directory. */
  public static boolean wasUsed(Path path) {
    return Files.exists(path.resolve(MARKER)) || Files.exists(path.resolve(LOCK));
  }

  /**
   * Moves all data into a new subdirectory and returns its path. The marker is moved first, so that
   * a coordinator cannot start from a partly moved directory. An interrupted move is continued, so
   * that the old data stays together.
   */
  public static Path setAside(Path path) throws IOException {
    FileChannel lock = lock(path);
    try (lock) {
      Path aside = path.resolve(PARTLY_SET_ASIDE);
      if (!Files.isDirectory(aside, NOFOLLOW_LINKS)) {
        PrivateDirectory.create(aside);
      }
      if (Files.exists(path.resolve(MARKER))) {
        DurableFiles.move(path.resolve(MARKER), aside.resolve(MARKER));
      }
      for (Path file : listData(path)) {
        DurableFiles.move(file, aside.resolve(path.relativize(file)));
      }
      Path complete = path.resolve(SET_ASIDE_PREFIX + System.currentTimeMillis());
      DurableFiles.move(aside, complete);
      return complete;
    }
  }

  private static List<Path> listData(Path path) throws IOException {
    try (Stream<Path> files = Files.list(path)) {
      return files.filter(file -> isData(String.valueOf(file.getFileName()))).toList();
    }
  }

  private static boolean isData(String name) {
    return !IGNORED_FILES.contains(name) && !name.startsWith(SET_ASIDE_PREFIX);
  }

  private static List<String> readOrigin(Path file) throws IOException {
    List<String> lines =
        Files.exists(file)
            ? UTF_8
                .newDecoder()
                .decode(ByteBuffer.wrap(InputLimit.SMALL_FILE.read(file)))
                .toString()
                .lines()
                .toList()
            : List.of("", "");
    if (lines.size() != 2 && lines.size() != 3) {
      throw new UnusableDirectoryException(file + " is corrupt. " + rejoinAdvice());
    }
    return lines;
  }

  /**
   * Locks the directory, whatever it contains. No coordinator can open it until the returned
   * channel is closed.
   */
  public static FileChannel lock(Path path) throws IOException {
    FileChannel channel = FileChannel.open(path.resolve(LOCK), CREATE, WRITE);
    try {
      if (channel.tryLock() != null) {
        return channel;
      }
    } catch (OverlappingFileLockException e) {
      // This process already holds the lock.
    }
    channel.close();
    throw new UnusableDirectoryException(path + " is in use by another process");
  }

  private static DirectoryMarker readOrCreate(Path path, String cluster, String coordinator)
      throws IOException {
    Path file = path.resolve(MARKER);
    return Files.exists(file)
        ? read(path, cluster, coordinator)
        : create(path, file, cluster, coordinator);
  }

  /**
   * Verifies that the directory is missing, empty, or this coordinator's. It may be in use.
   *
   * @throws UnusableDirectoryException if the coordinator would refuse to start from it
   */
  public static void requireUsableBy(Path path, String cluster, String coordinator)
      throws IOException {
    if (Files.exists(path.resolve(MARKER))) {
      var _ = read(path, cluster, coordinator);
    } else if (Files.exists(path)) {
      requireNoData(path);
    }
  }

  private static DirectoryMarker read(Path path, String cluster, String coordinator)
      throws IOException {
    Path file = path.resolve(MARKER);
    DirectoryMarker marker;
    try {
      marker = DirectoryMarker.decode(InputLimit.SMALL_FILE.read(file));
    } catch (UnusableDirectoryException newer) {
      throw new UnusableDirectoryException(file + ": " + newer.getMessage());
    } catch (IOException e) {
      throw new UnusableDirectoryException(
          "cannot read " + file + " (" + e.getMessage() + "). " + rejoinAdvice());
    }
    if (!marker.cluster().equals(cluster) || !marker.coordinator().equals(coordinator)) {
      throw new UnusableDirectoryException(
          "%s belongs to coordinator %s of cluster %s, but this is coordinator %s of cluster %s"
              .formatted(path, marker.coordinator(), marker.cluster(), coordinator, cluster));
    }
    return marker;
  }

  private static void requireNoData(Path path) throws IOException {
    try (Stream<Path> files = Files.list(path)) {
      List<String> foreign =
          files.map(f -> String.valueOf(f.getFileName())).filter(name -> isData(name)).toList();
      if (!foreign.isEmpty()) {
        throw new UnusableDirectoryException(
            path
                + " contains "
                + foreign
                + " but no "
                + MARKER
                + "; it is not a Baton data directory, or its marker was lost. "
                + rejoinAdvice());
      }
    }
  }

  private static DirectoryMarker create(Path path, Path file, String cluster, String coordinator)
      throws IOException {
    requireNoData(path);
    DirectoryMarker marker =
        new DirectoryMarker(
            cluster,
            coordinator,
            UUID.randomUUID().toString(),
            DirectoryMarker.Phase.EMPTY,
            "",
            new TreeMap<>(),
            0);
    DurableFiles.write(file, marker.encode());
    return marker;
  }

  /**
   * Returns instructions for replacing a directory that can no longer be trusted. They destroy
   * nothing, because a coordinator that cannot start does not know whether a better copy exists.
   */
  public static String rejoinAdvice() {
    return "Do not delete the data. To rejoin other coordinators that have a quorum without this"
        + " one, move the contents of the data directory (node.data-dir) elsewhere, start the server"
        + " again, and run 'baton coordinator rejoin'. If they cannot form one, or this is the only"
        + " coordinator, run 'baton recover --dry-run' to see what can be saved.";
  }

  /** Returns the directory's path. */
  public Path path() {
    return path;
  }

  /** Returns the current marker. */
  public DirectoryMarker marker() {
    return marker;
  }

  /**
   * Durably assigns an empty directory to the Raft group that it bootstraps.
   *
   * @param founders the directory id of each founder by coordinator id
   */
  public synchronized void assignToGroup(UUID group, SortedMap<String, String> founders)
      throws IOException {
    writeMarker(marker.withGroup(group, founders, 0));
  }

  /** Durably assigns an empty directory to an existing Raft group. */
  public synchronized void joinGroup(UUID group, int generation) throws IOException {
    writeMarker(marker.withGroup(group, new TreeMap<>(), generation));
  }

  /**
   * Durably records the backup and the cluster that this directory is restored from.
   *
   * @param vouchedBy the operator who vouched that the old cluster is down, on one line, or empty
   */
  public synchronized void markRestored(String checksum, String clusterId, String vouchedBy)
      throws IOException {
    List<String> lines =
        vouchedBy.isEmpty()
            ? List.of(checksum, clusterId)
            : List.of(checksum, clusterId, vouchedBy);
    DurableFiles.write(path.resolve(ORIGIN), (String.join("\n", lines) + "\n").getBytes(UTF_8));
    origin = lines;
  }

  /** Returns the operator who vouched that the old cluster is down, or an empty string. */
  public String restoreVouchedBy() {
    return origin.size() > 2 ? origin.get(2) : "";
  }

  /**
   * Returns the checksum of the backup that this directory was restored from, or an empty string if
   * it was not restored.
   */
  public String restoredFrom() {
    return origin.get(0);
  }

  /**
   * Returns the cluster id of the restored backup, or an empty string if the directory was not
   * restored.
   */
  public String restoredClusterId() {
    return origin.get(1);
  }

  /**
   * Durably records that the Raft log and vote file have been created, and must exist from now on.
   */
  public synchronized void markFormatted() throws IOException {
    writeMarker(marker.asFormatted());
  }

  private void writeMarker(DirectoryMarker next) throws IOException {
    DurableFiles.write(path.resolve(MARKER), next.encode());
    marker = next;
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
