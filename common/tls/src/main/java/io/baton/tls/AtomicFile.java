package io.baton.tls;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/**
 * Replaces a file by renaming a temporary file in the same directory, so that a reader sees either
 * the old or the new content. If the file is a symbolic link, the link itself is replaced; see
 * {@link SymbolicLinks}.
 *
 * <p>The caller names the temporary file. A fixed name suits a file with one writer, because
 * crashes then leave at most one temporary file behind.
 */
public final class AtomicFile {
  private AtomicFile() {}

  /** Produces the content of a file. */
  public interface Content {
    /** Writes the complete content, or throws an exception. */
    void writeTo(OutputStream out) throws IOException;
  }

  /** Prepares the temporary file. */
  public interface Step {
    /** Changes the file, or throws an exception to abandon the replacement. */
    void applyTo(Path temporary) throws IOException;
  }

  /** Creates a temporary file with a unique name, which only its owner can read. */
  public static Path createTemporaryFor(Path file) throws IOException {
    return Files.createTempFile(directoryOf(file), ".baton-", ".tmp");
  }

  /** Replaces the file without a sync. After a failure, the temporary file is deleted. */
  public static void replace(Path file, Path temporary, Step write) throws IOException {
    try {
      write.applyTo(temporary);
      Files.move(temporary, file, ATOMIC_MOVE, REPLACE_EXISTING);
    } catch (IOException | RuntimeException | Error failure) {
      try {
        if (Files.isRegularFile(temporary, NOFOLLOW_LINKS)) {
          Files.delete(temporary);
        }
      } catch (IOException leftBehind) {
        failure.addSuppressed(leftBehind);
      }
      throw failure;
    }
  }

  /**
   * Replaces the file, and returns when the change would survive a power failure.
   *
   * @param setAttributes sets the owner or the permissions, before the file gets its name
   */
  public static void replaceDurably(Path file, Path temporary, Content content, Step setAttributes)
      throws IOException {
    replace(
        file,
        temporary,
        next -> {
          try (FileChannel channel = FileChannel.open(next, CREATE, WRITE, TRUNCATE_EXISTING)) {
            content.writeTo(Channels.newOutputStream(channel));
            setAttributes.applyTo(next);
            channel.force(true);
          }
        });
    Directories.sync(directoryOf(file));
  }

  private static Path directoryOf(Path file) {
    return Objects.requireNonNull(file.toAbsolutePath().getParent());
  }
}
