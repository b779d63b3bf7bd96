package io.baton.agent.internal.identity;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A small text file in a state directory, which is locked while it is open. The lock keeps out
 * agents that start at the same time, on every platform and of every version. A free lock proves
 * nothing, because a process loses it by closing any descriptor of the file.
 */
final class LockedFile implements AutoCloseable {
  private static final int MAX_BYTES = 1 << 20;

  /** The files that are open in this process. A second attempt must not open and close one. */
  private static final Set<Path> OPEN = new HashSet<>();

  /**
   * Files that are locked elsewhere in this process, for example by another copy of this class.
   * Closing one would drop that lock.
   */
  private static final List<RandomAccessFile> NEVER_CLOSED = new ArrayList<>();

  private final Path path;
  private final RandomAccessFile file;

  private LockedFile(Path path, RandomAccessFile file) {
    this.path = path;
    this.file = file;
  }

  /**
   * Creates the file if necessary, and locks it.
   *
   * @throws IllegalStateException if another process or agent holds the lock
   */
  static LockedFile open(Path directory, String name) throws IOException {
    Path path = directory.resolve(name);
    synchronized (OPEN) {
      if (OPEN.contains(path)) {
        throw inUse(directory, "another agent in this process");
      }
      RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw");
      try {
        if (file.getChannel().tryLock() == null) {
          throw inUse(directory, "another process");
        }
      } catch (OverlappingFileLockException e) {
        NEVER_CLOSED.add(file);
        throw inUse(directory, "another agent in this process");
      } catch (IOException | RuntimeException e) {
        file.close();
        throw e;
      }
      OPEN.add(path);
      return new LockedFile(path, file);
    }
  }

  static IllegalStateException inUse(Path directory, String owner) {
    return SettingFailures.inUse(
        "stateDirectory",
        "%s is in use by %s; give each instance its own directory".formatted(directory, owner));
  }

  /** Returns the content, or its end if the file is too large. */
  String read() throws IOException {
    long length = file.length();
    byte[] bytes = new byte[(int) Math.min(length, MAX_BYTES)];
    file.seek(length - bytes.length);
    file.readFully(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }

  /** Replaces the content in place, which keeps the file's lock and identity, and syncs it. */
  void write(String content) throws IOException {
    byte[] bytes = content.getBytes(StandardCharsets.UTF_8);
    file.seek(0);
    file.write(bytes);
    file.setLength(bytes.length);
    file.getFD().sync();
  }

  @Override
  public void close() throws IOException {
    synchronized (OPEN) {
      OPEN.remove(path);
      file.close();
    }
  }
}
