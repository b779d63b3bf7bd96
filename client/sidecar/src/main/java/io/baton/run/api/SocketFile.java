package io.baton.run.api;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.baton.run.os.SocketDirectory;
import io.baton.run.os.UnixSocket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The listening socket and its file. Every user can connect to it, because workers may drop their
 * privileges; the peer's credentials decide what a connection may do.
 */
final class SocketFile implements AutoCloseable {
  private final Path path;
  private final @Nullable SocketDirectory ownDirectory;
  private final UnixSocket listener;

  private SocketFile(Path path, @Nullable SocketDirectory ownDirectory) throws IOException {
    this.path = path;
    this.ownDirectory = ownDirectory;
    listener = UnixSocket.listen(path);
    try {
      Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-rw-rw-"));
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  /** Listens at a path that the user has chosen, and replaces a stale socket there. */
  static SocketFile at(Path chosen) throws IOException {
    Path path = chosen.toAbsolutePath();
    try {
      if (!UnixSocket.fits(path)) {
        throw new IOException("the path is longer than " + UnixSocket.MAX_PATH_BYTES + " bytes");
      }
      if (Files.exists(path, NOFOLLOW_LINKS) && !SocketDirectory.deleteIfStale(path)) {
        throw new IOException("another process listens there, or the file is not a socket");
      }
      return new SocketFile(path, null);
    } catch (IOException e) {
      throw new IOException("--api-socket: cannot listen at " + path + ": " + e.getMessage(), e);
    }
  }

  /** Listens in a new directory below the first of these directories that is usable. */
  static SocketFile below(List<Path> parents) throws IOException {
    try {
      SocketDirectory directory = SocketDirectory.below(parents, "api");
      return new SocketFile(directory.socket(), directory);
    } catch (IOException e) {
      throw new IOException("--api: " + e.getMessage() + "; give a path with --api-socket", e);
    }
  }

  Path path() {
    return path;
  }

  UnixSocket listener() {
    return listener;
  }

  @Override
  public void close() {
    if (ownDirectory == null) {
      // A stale socket does no harm, and the next start removes it.
      var _ = path.toFile().delete();
    } else {
      ownDirectory.delete();
    }
    listener.close();
  }
}
