package io.baton.run.os;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * A new directory for one socket of this process. Every user can reach the socket, because a
 * program may drop its privileges, but no other user can replace it.
 */
public record SocketDirectory(Path socket) {
  private static final int FILE_TYPE_MASK = 0xF000;
  private static final int SOCKET_TYPE = 0xC000;

  /** A younger directory may belong to a supervisor that is just about to listen. */
  private static final Duration MIN_STALE_AGE = Duration.ofMinutes(1);

  /** Returns the usual places for sockets, the best one first. */
  public static List<Path> defaultParents() {
    List<Path> directories = new ArrayList<>();
    String fromSystemd = System.getenv().getOrDefault("RUNTIME_DIRECTORY", "");
    if (fromSystemd.startsWith("/")) {
      directories.add(Path.of(fromSystemd.split(":", -1)[0]));
    }
    directories.addAll(List.of(Path.of("/run"), Path.of("/tmp"), Path.of("/dev/shm")));
    return directories;
  }

  /** Creates {@code baton-PURPOSE-…} for {@code PURPOSE.sock}, below the first usable parent. */
  public static SocketDirectory below(List<Path> parents, String purpose) throws IOException {
    String prefix = "baton-" + purpose + "-";
    String name = purpose + ".sock";
    for (Path parent : parents) {
      Path directory = parent.resolve(prefix + UUID.randomUUID().toString().substring(24));
      if (UnixSocket.fits(directory.resolve(name)) && isUsable(parent)) {
        deleteStaleDirectories(parent, prefix, name);
        Files.createDirectory(directory);
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
        return new SocketDirectory(directory.resolve(name));
      }
    }
    throw new IOException("cannot create a socket in any of " + parents);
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
  private static void deleteStaleDirectories(Path parent, String prefix, String name) {
    Instant limit = Instant.now().minus(MIN_STALE_AGE);
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(parent, prefix + "*")) {
      for (Path directory : entries) {
        if (Files.isDirectory(directory, NOFOLLOW_LINKS)
            && Files.getAttribute(directory, "unix:uid", NOFOLLOW_LINKS).equals(ThisProcess.uid())
            && Files.getLastModifiedTime(directory).toInstant().isBefore(limit)
            && deleteIfStale(directory.resolve(name))) {
          Files.delete(directory);
        }
      }
    } catch (IOException concurrentCleanup) {
      // The next start continues.
    }
  }

  /** Deletes the file if it is a socket that nobody serves, and returns whether it did. */
  public static boolean deleteIfStale(Path socket) throws IOException {
    return UnixSocket.refusesConnections(socket)
        && ((int) Files.getAttribute(socket, "unix:mode", NOFOLLOW_LINKS) & FILE_TYPE_MASK)
            == SOCKET_TYPE
        && Files.deleteIfExists(socket);
  }

  /** Deletes the socket and the directory. */
  public void delete() {
    try {
      Files.deleteIfExists(socket);
      Files.deleteIfExists(socket.getParent());
    } catch (IOException notPermitted) {
      // A stale socket does no harm, and the next start removes it.
    }
  }
}
