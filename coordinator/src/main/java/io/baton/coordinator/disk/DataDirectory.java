package io.baton.coordinator.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A coordinator's data directory: locked for one process, and marked with whose it is and what it
 * may be trusted with. It stands outside of what Ratis writes, which formats a missing directory
 * without a word (trap 9). Thread-safe.
 */
public final class DataDirectory implements Closeable {
  private static final String MARKER = "baton.marker";
  private static final String ORIGIN = "baton.restored";
  private static final String ASIDE = "before-restore-";
  private static final String LOCK = "baton.lock";
  private static final Set<String> HARMLESS = Set.of(LOCK, MARKER + ".tmp", "lost+found");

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
   * Takes the directory, and marks it where it is empty.
   *
   * @throws UnusableDirectoryException it is in use, another's, or not one of ours
   * @throws IOException it can't be read or written
   */
  public static DataDirectory open(Path path, String cluster, String coordinator)
      throws IOException {
    DurableFiles.createDirectory(path.toAbsolutePath());
    FileChannel lock = lock(path);
    try {
      return new DataDirectory(path, lock, readOrCreate(path, cluster, coordinator));
    } catch (IOException | RuntimeException e) {
      lock.close();
      throw e;
    }
  }

  /** Whether anything is there that a restore would have to move. */
  public static boolean holdsData(Path path) throws IOException {
    return Files.isDirectory(path) && !data(path).isEmpty();
  }

  /** Whether a coordinator has ever worked there. */
  public static boolean wasUsed(Path path) {
    return Files.exists(path.resolve(MARKER)) || Files.exists(path.resolve(LOCK));
  }

  /**
   * Moves all data into a directory within it, which it returns; the marker first, so that half of
   * it never starts.
   */
  public static Path setAside(Path path) throws IOException {
    FileChannel lock = lock(path);
    try (lock) {
      Path aside = Files.createDirectory(path.resolve(ASIDE + System.currentTimeMillis()));
      if (Files.exists(path.resolve(MARKER))) {
        DurableFiles.move(path.resolve(MARKER), aside.resolve(MARKER));
      }
      for (Path file : data(path)) {
        DurableFiles.move(file, aside.resolve(path.relativize(file)));
      }
      DurableFiles.sync(path);
      return aside;
    }
  }

  private static List<Path> data(Path path) throws IOException {
    try (Stream<Path> files = Files.list(path)) {
      return files.filter(file -> isData(String.valueOf(file.getFileName()))).toList();
    }
  }

  private static boolean isData(String name) {
    return !HARMLESS.contains(name) && !name.startsWith(ASIDE);
  }

  private static List<String> readOrigin(Path file) throws IOException {
    List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of("", "");
    if (lines.size() != 2) {
      throw new UnusableDirectoryException(file + " is damaged. " + rejoin());
    }
    return lines;
  }

  /** Keeps every coordinator out until it is closed, whatever the directory holds. */
  public static FileChannel lock(Path path) throws IOException {
    FileChannel channel = FileChannel.open(path.resolve(LOCK), CREATE, WRITE);
    try {
      if (channel.tryLock() != null) {
        return channel;
      }
    } catch (OverlappingFileLockException e) {
      // Held by this very process.
    }
    channel.close();
    throw new UnusableDirectoryException(path + " is in use by another process");
  }

  private static DirectoryMarker readOrCreate(Path path, String cluster, String coordinator)
      throws IOException {
    Path file = path.resolve(MARKER);
    if (!Files.exists(file)) {
      return create(path, file, cluster, coordinator);
    }
    DirectoryMarker marker;
    try {
      marker = DirectoryMarker.decode(Files.readAllBytes(file));
    } catch (IOException e) {
      throw new UnusableDirectoryException(
          file + " can't be read (" + e.getMessage() + "). " + rejoin());
    }
    if (!marker.cluster().equals(cluster) || !marker.coordinator().equals(coordinator)) {
      throw new UnusableDirectoryException(
          "%s belongs to coordinator %s of cluster %s; this is coordinator %s of cluster %s"
              .formatted(path, marker.coordinator(), marker.cluster(), coordinator, cluster));
    }
    return marker;
  }

  private static DirectoryMarker create(Path path, Path file, String cluster, String coordinator)
      throws IOException {
    try (Stream<Path> files = Files.list(path)) {
      List<String> foreign =
          files.map(f -> String.valueOf(f.getFileName())).filter(name -> isData(name)).toList();
      if (!foreign.isEmpty()) {
        throw new UnusableDirectoryException(
            path
                + " has no "
                + MARKER
                + " but holds "
                + foreign
                + ": not a data directory of"
                + " Baton, or one that lost its marker. "
                + rejoin());
      }
    }
    DirectoryMarker marker =
        new DirectoryMarker(
            cluster,
            coordinator,
            UUID.randomUUID().toString(),
            DirectoryMarker.Phase.EMPTY,
            "",
            new TreeMap<>());
    DurableFiles.write(file, marker.encode());
    return marker;
  }

  /** What to do about a directory that can't be trusted any more. */
  public static String rejoin() {
    return "To rejoin: 'baton coordinator remove' this id, empty the directory, start under a new"
        + " id, 'baton coordinator add' it.";
  }

  /** Where it is. */
  public Path path() {
    return path;
  }

  /** What it is now. */
  public DirectoryMarker marker() {
    return marker;
  }

  /**
   * Makes an empty directory part of a Raft group, durably.
   *
   * @param founders empty where this one did not found
   */
  public synchronized void decide(UUID group, SortedMap<String, String> founders)
      throws IOException {
    become(marker.decided(group, founders));
  }

  /** Notes, durably, that it begins with that backup of that cluster. */
  public synchronized void restoring(String checksum, String clusterId) throws IOException {
    DurableFiles.write(path.resolve(ORIGIN), (checksum + "\n" + clusterId + "\n").getBytes(UTF_8));
    origin = List.of(checksum, clusterId);
  }

  /** The checksum of the backup that it began with; empty: it began empty. */
  public String restoredFrom() {
    return origin.get(0);
  }

  /** The id of that backup's cluster. */
  public String restoredCluster() {
    return origin.get(1);
  }

  /** Notes, durably, that log and vote are there from now on. */
  public synchronized void formatted() throws IOException {
    become(marker.formatted());
  }

  private void become(DirectoryMarker next) throws IOException {
    DurableFiles.write(path.resolve(MARKER), next.encode());
    marker = next;
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
