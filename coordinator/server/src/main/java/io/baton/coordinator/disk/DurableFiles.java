package io.baton.coordinator.disk;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.baton.tls.AtomicFile;
import io.baton.tls.Directories;
import io.baton.tls.PrivateDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import org.jspecify.annotations.Nullable;

/**
 * File operations that survive a power failure. The content is synced first, then the file is
 * renamed, and then its directory is synced. A failed fsync is never retried, because the kernel
 * may have dropped the dirty pages and would report success the next time.
 */
public final class DurableFiles {
  private DurableFiles() {}

  /** Atomically replaces a file's content. */
  public static void write(Path file, byte[] bytes) throws IOException {
    Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
    AtomicFile.replaceDurably(file, temporary, out -> out.write(bytes), next -> {});
  }

  /**
   * Atomically and durably renames a file within one file system. The content must already be
   * durable.
   */
  public static void move(Path from, Path to) throws IOException {
    Files.move(from, to, ATOMIC_MOVE);
    sync(parent(to));
  }

  /** Syncs a file's content or a directory's entries to disk. */
  public static void sync(Path path) throws IOException {
    if (Files.isDirectory(path)) {
      Directories.sync(path);
      return;
    }
    try (FileChannel channel = FileChannel.open(path, WRITE)) {
      channel.force(true);
    }
  }

  /** Syncs every file and directory in a tree, bottom up, and then the root's parent directory. */
  public static void syncTree(Path root) throws IOException {
    Files.walkFileTree(
        root,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            sync(file);
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException failure)
              throws IOException {
            if (failure != null) {
              throw failure;
            }
            sync(directory);
            return FileVisitResult.CONTINUE;
          }
        });
    sync(parent(root));
  }

  /** Durably creates a directory and any missing parents, which only their owner can access. */
  public static void createDirectory(Path directory) throws IOException {
    if (Files.isDirectory(directory)) {
      return;
    }
    Path parent = parent(directory);
    createDirectory(parent);
    PrivateDirectory.create(directory);
    sync(parent);
  }

  /** Deletes a directory recursively. Does nothing if it does not exist. */
  public static void deleteTree(Path root) throws IOException {
    if (!Files.exists(root)) {
      return;
    }
    try (var paths = Files.walk(root)) {
      paths
          .sorted(java.util.Comparator.reverseOrder())
          .forEach(path -> {
            try {
              Files.delete(path);
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          });
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private static Path parent(Path path) {
    Path parent = path.toAbsolutePath().getParent();
    if (parent == null) {
      throw new IllegalArgumentException(path + " has no parent");
    }
    return parent;
  }
}
