package io.baton.run.api;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.baton.run.os.ThisProcess;
import io.baton.run.os.UnixSocket;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The listening socket and its file. Every user can connect to it, because workers may drop their
 * privileges; the peer's credentials decide what a connection may do.
 */
final class SocketFile implements AutoCloseable {
  private static final String DIRECTORY_PREFIX = "baton-api-";
  private static final String NAME = "api.sock";
  private static final int FILE_TYPE_MASK = 0xF000;
  private static final int SOCKET_TYPE = 0xC000;

  /** A younger directory may belong to a supervisor that is just about to listen. */
  private static final Duration MIN_STALE_AGE = Duration.ofMinutes(1);

  private final Path path;
  private final @Nullable Path ownDirectory;
  private final UnixSocket listener;

  private SocketFile(Path path, @Nullable Path ownDirectory) throws IOException {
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
      if (Files.exists(path, NOFOLLOW_LINKS) && !deleteIfStale(path)) {
        throw new IOException("another process listens there, or the file is not a socket");
      }
      return new SocketFile(path, null);
    } catch (IOException e) {
      throw new IOException("--api-socket: cannot listen at " + path + ": " + e.getMessage(), e);
    }
  }

  /** Listens in a new directory below the first of these directories that is usable. */
  static SocketFile below(List<Path> parents) throws IOException {
    for (Path parent : parents) {
      Path directory =
          parent.resolve(DIRECTORY_PREFIX + UUID.randomUUID().toString().substring(24));
      if (UnixSocket.fits(directory.resolve(NAME)) && isUsable(parent)) {
        deleteStaleDirectories(parent);
        Files.createDirectory(directory);
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
        return new SocketFile(directory.resolve(NAME), directory);
      }
    }
    throw new IOException(
        "--api: cannot create a socket in any of " + parents + "; give a path with --api-socket");
  }

  private static boolean isUsable(Path parent) throws IOException {
    if (!Files.isDirectory(parent) || !Files.isWritable(parent)) {
      return false;
    }
    // Only root's workers can become another user, who must still reach the socket.
    for (Path each = parent; each != null && ThisProcess.uid() == 0; each = each.getParent()) {
      if (!Files.getPosixFilePermissions(each).contains(PosixFilePermission.OTHERS_EXECUTE)) {
        return false;
      }
    }
    return true;
  }

  /** Deletes what this user's killed supervisors have left behind. */
  private static void deleteStaleDirectories(Path parent) {
    Instant limit = Instant.now().minus(MIN_STALE_AGE);
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(parent, DIRECTORY_PREFIX + "*")) {
      for (Path directory : entries) {
        if (Files.isDirectory(directory, NOFOLLOW_LINKS)
            && Files.getAttribute(directory, "unix:uid", NOFOLLOW_LINKS).equals(ThisProcess.uid())
            && Files.getLastModifiedTime(directory).toInstant().isBefore(limit)
            && deleteIfStale(directory.resolve(NAME))) {
          Files.delete(directory);
        }
      }
    } catch (IOException concurrentCleanup) {
      // The next start continues.
    }
  }

  private static boolean deleteIfStale(Path socket) throws IOException {
    return UnixSocket.refusesConnections(socket)
        && ((int) Files.getAttribute(socket, "unix:mode", NOFOLLOW_LINKS) & FILE_TYPE_MASK)
            == SOCKET_TYPE
        && Files.deleteIfExists(socket);
  }

  Path path() {
    return path;
  }

  UnixSocket listener() {
    return listener;
  }

  @Override
  public void close() {
    try {
      Files.deleteIfExists(path);
      if (ownDirectory != null) {
        Files.deleteIfExists(ownDirectory);
      }
    } catch (IOException notPermitted) {
      // A stale socket does no harm, and the next start removes it.
    }
    listener.close();
  }
}
