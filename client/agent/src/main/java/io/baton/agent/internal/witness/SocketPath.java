package io.baton.agent.internal.witness;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A path to a state directory's {@link WitnessSocket} that fits into a Unix socket address. If the
 * directory's own path is too long, this one leads through a descriptor in {@code /proc/self/fd},
 * and is valid until it is closed.
 */
record SocketPath(Path path, @Nullable FileChannel descriptor) implements AutoCloseable {
  /** Returns the socket's path in a state directory, which must be given by its real path. */
  static SocketPath in(Path directory) throws IOException {
    int bytes = directory.toString().getBytes(StandardCharsets.UTF_8).length;
    if (bytes <= WitnessSocket.MAX_DIRECTORY_BYTES) {
      return new SocketPath(socketIn(directory), null);
    }
    FileChannel descriptor = FileChannel.open(directory);
    try {
      return new SocketPath(socketIn(findDescriptor(directory::equals)), descriptor);
    } catch (IOException e) {
      descriptor.close();
      throw e;
    }
  }

  private static Path socketIn(Path directory) {
    return directory.resolve(WitnessSocket.DIRECTORY).resolve(WitnessSocket.NAME);
  }

  /** Returns the link in {@code /proc/self/fd} of a file that this process has open. */
  static Path findDescriptor(Predicate<Path> isWanted) throws IOException {
    try (DirectoryStream<Path> links = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
      for (Path link : links) {
        try {
          if (isWanted.test(Files.readSymbolicLink(link))) {
            return link;
          }
        } catch (NoSuchFileException closed) {
          // Another thread has closed this descriptor.
        }
      }
    }
    throw new IOException("/proc/self/fd does not show an open file");
  }

  /**
   * Returns the inode number of a socket file, or an empty string if the file is missing. No other
   * file can get that number while the socket is open, even if its file is deleted.
   */
  static String inodeOf(Path socket) throws IOException {
    try {
      return Files.getAttribute(socket, "unix:ino", LinkOption.NOFOLLOW_LINKS).toString();
    } catch (NoSuchFileException missing) {
      return "";
    }
  }

  @Override
  public void close() throws IOException {
    if (descriptor != null) {
      descriptor.close();
    }
  }
}
