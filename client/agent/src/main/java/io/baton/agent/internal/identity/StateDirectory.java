package io.baton.agent.internal.identity;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * A directory that lets a restarted process prove that its predecessors are dead, so that it does
 * not have to wait for their leases to expire (protocol rule 18).
 *
 * <p>The directory holds a file that stays locked for the life of the process. The file's
 * {@linkplain FileIdentity identity} consists of the machine, the boot, the device and the inode.
 * Each process appends its incarnation to the file, together with the file's current identity. If a
 * process acquires the lock, all incarnations listed under the current identity are dead. The
 * identity changes if the file is copied, or after a reboot, so older entries then prove nothing. A
 * file on a network file system never proves anything, because its lock is not reliable.
 *
 * <p>Each line has the form {@code identity incarnation}, and anything else is ignored. A line is
 * appended and synced before its incarnation is used, so a torn write can lose a proof but never
 * create one.
 */
public final class StateDirectory implements AutoCloseable {
  private static final String FILE = "incarnations";
  private static final int MAX_FILE_BYTES = 1 << 20;

  /** The number of most recent predecessors to report. Any older ones never joined a group. */
  private static final int MAX_PREDECESSORS = 64;

  /**
   * The directories that are open in this process. The set is checked before the file is opened,
   * because closing any descriptor of a file drops the process's locks on it.
   */
  private static final Set<Path> OPEN = new HashSet<>();

  /**
   * Files that are locked elsewhere in this process, for example by another copy of this class or
   * through another link to the directory. They stay open for the life of the process. Closing one
   * would drop that lock, and let another process prove the death of a running member.
   */
  private static final List<RandomAccessFile> NEVER_CLOSED = new ArrayList<>();

  private final Path directory;
  private final RandomAccessFile file;
  private final FileLock lock;
  private final String identity;
  private final String incarnation = UUID.randomUUID().toString();
  private final List<String> predecessors;

  private StateDirectory(
      Path directory,
      RandomAccessFile file,
      FileLock lock,
      String identity,
      boolean detectDeadPredecessors)
      throws IOException {
    this.directory = directory;
    this.file = file;
    this.lock = lock;
    this.identity = identity;
    if (!detectDeadPredecessors) {
      erase();
    }
    this.predecessors = identity.isEmpty() ? List.of() : parseIncarnations(content(), identity);
    appendIncarnation();
  }

  /**
   * Creates the directory if necessary, locks it, and records a new incarnation in it.
   *
   * @param detectDeadPredecessors if false, the earlier incarnations are erased from the file, so
   *     that neither this process nor a later one reports them as dead
   * @throws IllegalStateException if another process or agent holds the lock
   */
  public static StateDirectory open(Path path, boolean detectDeadPredecessors) {
    try {
      Path directory = Files.createDirectories(path).toRealPath();
      synchronized (OPEN) {
        if (!OPEN.add(directory)) {
          throw inUse(directory, "another agent in this process");
        }
        try {
          return openFile(directory, detectDeadPredecessors);
        } catch (IOException | RuntimeException e) {
          OPEN.remove(directory);
          throw e;
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(
          "stateDirectory: cannot use %s (%s); choose a local directory that this process may write to, or leave the setting out"
              .formatted(path, describe(e)),
          e);
    }
  }

  /** Describes an I/O error. The message of some exceptions is only the path. */
  private static String describe(IOException e) {
    if (e instanceof AccessDeniedException) {
      return "permission denied: " + e.getMessage();
    }
    return e instanceof FileAlreadyExistsException
        ? "not a directory: " + e.getMessage()
        : String.valueOf(e.getMessage());
  }

  private static StateDirectory openFile(Path directory, boolean detectDeadPredecessors)
      throws IOException {
    Path path = directory.resolve(FILE);
    RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw");
    try {
      FileLock lock = file.getChannel().tryLock();
      if (lock == null) {
        throw inUse(directory, "another process");
      }
      return new StateDirectory(
          directory, file, lock, FileIdentity.of(path), detectDeadPredecessors);
    } catch (OverlappingFileLockException e) {
      NEVER_CLOSED.add(file);
      throw inUse(directory, "another agent in this process");
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }

  private static IllegalStateException inUse(Path directory, String owner) {
    return new IllegalStateException(
        "stateDirectory: %s is in use by %s; give each instance its own directory"
            .formatted(directory, owner));
  }

  /**
   * Returns the identity of the locked file, or an empty string if the directory cannot prove
   * anything.
   */
  public String identity() {
    return identity;
  }

  /** Returns the incarnation id of this process. */
  public String incarnation() {
    return incarnation;
  }

  /** Returns the dead incarnations that used this same directory. */
  public List<String> predecessors() {
    return predecessors;
  }

  public static List<String> parseIncarnations(String content, String identity) {
    List<String> found = new ArrayList<>();
    for (String line : content.split("\n", -1)) {
      String[] words = line.split(" ", -1);
      if (words.length == 2 && words[0].equals(identity) && isUuid(words[1])) {
        found.add(words[1]);
      }
    }
    int from = Math.max(0, found.size() - MAX_PREDECESSORS);
    return List.copyOf(found.subList(from, found.size()));
  }

  private static boolean isUuid(String text) {
    return text.length() == 36
        && text.chars().allMatch(c -> c == '-' || Character.digit(c, 16) >= 0);
  }

  private String content() throws IOException {
    byte[] bytes = new byte[(int) Math.min(file.length(), MAX_FILE_BYTES)];
    file.seek(file.length() - bytes.length);
    file.readFully(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private void appendIncarnation() throws IOException {
    if (!identity.isEmpty()) {
      file.seek(file.length());
      file.write(("\n" + line()).getBytes(StandardCharsets.UTF_8));
      file.getFD().sync();
    }
  }

  private String line() {
    return identity + " " + incarnation + "\n";
  }

  /**
   * Removes the predecessors from the file. Called once the joins that reported them have been
   * acknowledged. Blocks for a disk write.
   */
  public synchronized void forgetPredecessors() {
    if (identity.isEmpty() || predecessors.isEmpty() || !lock.isValid()) {
      return;
    }
    try {
      byte[] bytes = line().getBytes(StandardCharsets.UTF_8);
      file.seek(0);
      file.write(bytes);
      file.setLength(bytes.length);
      file.getFD().sync();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write to state directory " + directory, e);
    }
  }

  /**
   * Removes all incarnations from the file, so that no later start proves this one dead. Blocks for
   * a disk write.
   */
  public synchronized void forgetAll() {
    try {
      erase();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write to state directory " + directory, e);
    }
  }

  private void erase() throws IOException {
    file.setLength(0);
    file.getFD().sync();
  }

  /** Releases the lock. All work of this incarnation must have stopped. */
  @Override
  public synchronized void close() {
    synchronized (OPEN) {
      try {
        file.close();
      } catch (IOException e) {
        throw new UncheckedIOException("cannot close state directory " + directory, e);
      } finally {
        OPEN.remove(directory);
      }
    }
  }
}
