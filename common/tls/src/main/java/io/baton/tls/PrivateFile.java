package io.baton.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.Objects;

/**
 * Writes a file atomically and durably, readable only by its owner. On Windows the file inherits
 * the permissions of its directory instead.
 */
public final class PrivateFile {
  private PrivateFile() {}

  /**
   * Replaces the file atomically, so that it is never left partially written. If the file exists,
   * its owner, group and permissions are preserved. A symbolic link is followed.
   */
  public static void write(Path path, AtomicFile.Content content) throws IOException {
    if (Files.exists(path) && !Files.isRegularFile(path)) {
      throw new IOException(path + " is not a regular file");
    }
    Path file = SymbolicLinks.follow(path);
    Path directory = Objects.requireNonNull(file.toAbsolutePath().getParent());
    if (!Files.isDirectory(directory)) {
      Files.createDirectories(directory);
    }
    AtomicFile.replaceDurably(
        file, AtomicFile.createTemporaryFor(file), content, next -> copyPermissions(next, file));
  }

  /** Writes text as UTF-8, with the same guarantees as {@link #write(Path, AtomicFile.Content)}. */
  public static void write(Path file, String text) throws IOException {
    write(file, out -> out.write(text.getBytes(UTF_8)));
  }

  private static void copyPermissions(Path temporary, Path file) throws IOException {
    PosixFileAttributeView view =
        Files.getFileAttributeView(temporary, PosixFileAttributeView.class);
    if (view != null && Files.exists(file)) {
      PosixFileAttributes before = Files.readAttributes(file, PosixFileAttributes.class);
      view.setPermissions(before.permissions());
      view.setGroup(before.group());
      view.setOwner(before.owner());
    }
  }
}
