package io.baton.run.postgres.io;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.baton.tls.AtomicFile;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Reads and writes the recipe's small files, and moves and deletes directories. */
public final class StateFiles {
  private StateFiles() {}

  /** Returns the text of a file, or an empty string if it does not exist. */
  public static String read(Path file) throws IOException {
    try {
      return new String(Files.readAllBytes(file), UTF_8);
    } catch (NoSuchFileException e) {
      return "";
    }
  }

  public static String readLine(Path file) throws IOException {
    return read(file).strip();
  }

  /** Returns the lines that are not empty. */
  public static List<String> readLines(Path file) throws IOException {
    return read(file).lines().filter(line -> !line.isEmpty()).toList();
  }

  /** Writes one line for each element. Creates no file for an empty collection. */
  public static void writeLines(Path file, Collection<?> lines) throws IOException {
    if (!lines.isEmpty() || !readLine(file).isEmpty()) {
      write(file, String.join("\n", lines.stream().map(Object::toString).toList()) + "\n");
    }
  }

  public static void write(Path file, String text) throws IOException {
    var _ = replace(file, text.getBytes(UTF_8), false);
  }

  /**
   * Replaces a file atomically. On a full disk, it overwrites the file's own block instead, so that
   * a primary can still change its standbys.
   *
   * @return whether a new file has taken its place
   */
  private static boolean replace(Path file, byte[] bytes, boolean durably) throws IOException {
    if (Files.exists(file) && Arrays.equals(Files.readAllBytes(file), bytes)) {
      return false;
    }
    try {
      AtomicFile.replace(
          file,
          Path.of(file + ".tmp"),
          next -> {
            Files.write(next, bytes);
            if (durably) {
              sync(next);
            }
          });
      return true;
    } catch (IOException e) {
      if (!Files.exists(file)) {
        throw e;
      }
      overwrite(file, bytes);
      return false;
    }
  }

  private static void overwrite(Path file, byte[] bytes) throws IOException {
    try (RandomAccessFile existing = new RandomAccessFile(file.toFile(), "rw")) {
      byte[] padded = Arrays.copyOf(bytes, Math.max(bytes.length, (int) existing.length()));
      Arrays.fill(padded, bytes.length, padded.length, (byte) '\n');
      existing.write(padded);
    }
  }

  /** Writes a file so that it survives a power failure. */
  public static void writeDurably(Path file, String text) throws IOException {
    writeDurably(file, text.getBytes(UTF_8));
  }

  public static void writeDurably(Path file, byte[] bytes) throws IOException {
    if (!replace(file, bytes, true)) {
      sync(file);
    }
    sync(parentOf(file));
  }

  /** Creates an empty file unless it exists. This needs no free block. */
  public static void touch(Path file) throws IOException {
    new FileOutputStream(file.toFile(), true).close();
  }

  /** Flushes files and directories, even on an interrupted thread. */
  public static void sync(Path... paths) throws IOException {
    boolean interrupted = Thread.interrupted();
    try {
      for (Path path : paths) {
        try (FileChannel channel = FileChannel.open(path)) {
          channel.force(true);
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Returns whether there is an entry at the path, which may be a broken link. */
  public static boolean exists(Path path) {
    return Files.exists(path, LinkOption.NOFOLLOW_LINKS);
  }

  /** Returns the sorted names in a directory, or none if it does not exist. */
  public static List<String> list(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.map(StateFiles::nameOf).sorted().toList();
    } catch (NoSuchFileException | NotDirectoryException e) {
      return List.of();
    }
  }

  public static void rename(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
  }

  /** Creates or atomically replaces a symbolic link. */
  public static void link(Path link, Path target) throws IOException {
    Path temporary = link.resolveSibling("pgsql_tmp.link");
    Files.deleteIfExists(temporary);
    rename(Files.createSymbolicLink(temporary, target), link);
  }

  /** Deletes a file or a directory tree if it exists. Follows no links. */
  public static void deleteTree(Path path) throws IOException {
    if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
      for (String name : list(path)) {
        deleteTree(path.resolve(name));
      }
    }
    Files.deleteIfExists(path);
  }

  public static String nameOf(Path path) {
    return String.valueOf(path.getFileName());
  }

  public static Path parentOf(Path path) {
    return Objects.requireNonNull(path.getParent());
  }
}
