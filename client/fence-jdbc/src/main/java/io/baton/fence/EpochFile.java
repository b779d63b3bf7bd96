package io.baton.fence;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** The file in which an {@link EpochGate} stores its newest epoch, as a decimal number. */
record EpochFile(Path file) {
  /** Returns 0 if the file does not exist. */
  long read() {
    try {
      if (!Files.exists(file)) {
        return 0;
      }
      String text = Files.readString(file).strip();
      try {
        return Long.parseLong(text);
      } catch (NumberFormatException e) {
        throw new IOException(file + ": '" + text + "' is not a valid epoch", e);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Replaces the file atomically and durably. A symbolic link is followed. This library has no
   * required dependency, so it cannot use Baton's {@code AtomicFile}.
   */
  void write(long epoch) {
    try {
      Path target = target();
      Path next = target.resolveSibling(target.getFileName() + ".new");
      try (FileChannel channel =
          FileChannel.open(
              next,
              StandardOpenOption.CREATE,
              StandardOpenOption.TRUNCATE_EXISTING,
              StandardOpenOption.WRITE)) {
        ByteBuffer text = ByteBuffer.wrap((epoch + "\n").getBytes(StandardCharsets.US_ASCII));
        while (text.hasRemaining()) {
          var _ = channel.write(text);
        }
        channel.force(true);
      }
      Files.move(next, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
      syncDirectory(target);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Makes the rename durable. This is skipped on Windows, which cannot open a directory. */
  private void syncDirectory(Path target) throws IOException {
    Path directory = target.toAbsolutePath().getParent();
    if (directory != null && !file.getFileSystem().getSeparator().equals("\\")) {
      try (FileChannel entries = FileChannel.open(directory)) {
        entries.force(true);
      }
    }
  }

  private Path target() throws IOException {
    Path target = file;
    while (Files.isSymbolicLink(target)) {
      // Both are false if the link is part of a loop, or if the kernel refuses to follow it.
      if (!Files.exists(target) && !Files.notExists(target)) {
        throw new IOException("cannot follow the symbolic link " + target);
      }
      target = target.resolveSibling(Files.readSymbolicLink(target));
    }
    return target;
  }
}
