package io.baton.jepsen.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Utilities for the temporary directories of test clusters. */
public final class TemporaryDirectories {
  private TemporaryDirectories() {}

  /** Creates a directory in the system's temporary directory. */
  public static Path create(String prefix) {
    try {
      return Files.createTempDirectory(prefix).toRealPath();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Deletes a directory recursively. Does nothing if it does not exist. */
  public static void delete(Path directory) {
    if (!Files.exists(directory)) {
      return;
    }
    try (Stream<Path> paths = Files.walk(directory)) {
      List<Path> leavesFirst = paths.sorted(Comparator.reverseOrder()).toList();
      for (Path path : leavesFirst) {
        Files.deleteIfExists(path);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Copies the directory's files that have the given suffix, without descending into
   * subdirectories. Creates the target directory if necessary.
   */
  public static void copy(Path directory, String suffix, Path to) {
    try (Stream<Path> files = Files.list(directory)) {
      Files.createDirectories(to);
      for (Path file : files.filter(f -> f.toString().endsWith(suffix)).toList()) {
        Files.copy(file, to.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Moves a directory's contents into another directory, which may be on another file system. The
   * source directory remains, so it can be a mount point.
   */
  public static void moveContents(Path directory, Path to) {
    try (Stream<Path> entries = Files.list(directory)) {
      Files.createDirectories(to);
      for (Path entry : entries.toList()) {
        Path target = to.resolve(entry.getFileName());
        if (Files.isDirectory(entry)) {
          moveContents(entry, target);
          Files.delete(entry);
        } else {
          Files.move(entry, target);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns the total size of the directory's files in bytes. Files that are deleted during the
   * scan are ignored.
   */
  public static long size(Path directory) {
    long bytes = 0;
    for (Path path : paths(directory)) {
      try {
        bytes += Files.isRegularFile(path) ? Files.size(path) : 0;
      } catch (IOException vanished) {
        bytes += 0;
      }
    }
    return bytes;
  }

  private static List<Path> paths(Path directory) {
    try (Stream<Path> paths = Files.walk(directory)) {
      return paths.toList();
    } catch (IOException | UncheckedIOException changing) {
      return List.of();
    }
  }
}
