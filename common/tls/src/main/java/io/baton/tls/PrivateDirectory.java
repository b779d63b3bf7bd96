package io.baton.tls;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Makes directories accessible only to their owner. On Windows, a directory inherits the
 * permissions of its parent instead.
 */
public final class PrivateDirectory {
  private static final Set<PosixFilePermission> OWNER =
      Set.copyOf(PosixFilePermissions.fromString("rwx------"));

  private static final int STICKY_BIT = 1 << 9;

  private PrivateDirectory() {}

  /** Creates a private directory unless it exists. Its missing parents become private too. */
  public static Path create(Path directory) throws IOException {
    return isPosix(directory)
        ? Files.createDirectories(directory, PosixFilePermissions.asFileAttribute(OWNER))
        : Files.createDirectories(directory);
  }

  /**
   * Takes all permissions from the group and from others.
   *
   * @return false if the mode cannot be changed, as with a volume that belongs to root, and that
   *     Kubernetes has opened to the pod's {@code fsGroup}
   */
  public static boolean restrict(Path directory) throws IOException {
    if (!isPosix(directory)) {
      return true;
    }
    Set<PosixFilePermission> mode = new HashSet<>(Files.getPosixFilePermissions(directory));
    try {
      if (mode.retainAll(OWNER)) {
        Files.setPosixFilePermissions(directory, mode);
      }
      return true;
    } catch (FileSystemException notPermitted) {
      return false;
    }
  }

  /**
   * Restricts a directory that a user has chosen, unless it has other contents. A shared directory
   * such as {@code /tmp} must stay open to its other users.
   *
   * @param isOwn tests the name of an entry
   */
  public static void restrictUnlessShared(Path directory, Predicate<String> isOwn)
      throws IOException {
    if (!isPosix(directory) || !Files.isReadable(directory) || isSticky(directory)) {
      return;
    }
    try (Stream<Path> entries = Files.list(directory)) {
      if (entries
          .map(entry -> String.valueOf(entry.getFileName()))
          .allMatch(isOwn.or("lost+found"::equals))) {
        var _ = restrict(directory);
      }
    }
  }

  private static boolean isSticky(Path directory) throws IOException {
    return directory.getFileSystem().supportedFileAttributeViews().contains("unix")
        && ((Integer) Files.getAttribute(directory, "unix:mode") & STICKY_BIT) != 0;
  }

  private static boolean isPosix(Path path) {
    return Files.getFileAttributeView(path, PosixFileAttributeView.class) != null;
  }
}
