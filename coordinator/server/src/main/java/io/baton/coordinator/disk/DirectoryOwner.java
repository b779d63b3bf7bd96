package io.baton.coordinator.disk;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps a data directory usable for the user who owns it, if root writes to it. Closing gives that
 * user the files that belong to root. It must happen last, because it releases this process's file
 * locks.
 *
 * <p>Root is not refused, because containers run that way.
 */
public final class DirectoryOwner implements Closeable {
  private static final String ROOT = "root";
  private static final String LOST_AND_FOUND = "lost+found";

  private final Path top;
  private final Optional<PosixFileAttributes> owner;

  private DirectoryOwner(Path top, Optional<PosixFileAttributes> owner) {
    this.top = top;
    this.owner = owner;
  }

  /** Notes the owner of the directory or, if it does not exist yet, of its nearest ancestor. */
  public static DirectoryOwner of(Path directory) throws IOException {
    Path top = directory.toAbsolutePath();
    Path existing = top;
    while (!Files.exists(existing) && existing.getParent() != null) {
      top = existing;
      existing = existing.getParent();
    }
    PosixFileAttributeView view =
        Files.getFileAttributeView(existing, PosixFileAttributeView.class);
    return new DirectoryOwner(
        top,
        view == null || !ROOT.equals(System.getProperty("user.name"))
            ? Optional.empty()
            : Optional.of(view.readAttributes()).filter(each -> !belongsToRoot(each)));
  }

  /**
   * Like {@link #of}, but creates a missing directory and hands it over at once. A command that is
   * repeated after an interruption then finds the same owner.
   */
  public static DirectoryOwner creating(Path directory) throws IOException {
    DirectoryOwner owner = of(directory);
    if (!Files.isDirectory(directory)) {
      Files.createDirectories(directory);
      owner.close();
      DurableFiles.syncTree(owner.top);
    }
    return owner;
  }

  /** Returns the owner if this process runs as root, and the directory is another user's. */
  public Optional<PosixFileAttributes> otherUser() {
    return owner;
  }

  private static boolean belongsToRoot(PosixFileAttributes file) {
    return file.owner().getName().equals(ROOT);
  }

  @Override
  public void close() throws IOException {
    if (owner.isEmpty() || !Files.isDirectory(top)) {
      return;
    }
    try (DirectoryStream<Path> files = Files.newDirectoryStream(top)) {
      if (!(files instanceof SecureDirectoryStream<Path> directory)) {
        throw new IOException("this system cannot do that safely");
      }
      handBack(directory, owner.get());
    } catch (IOException e) {
      String user = owner.get().owner().getName();
      throw new IOException(
          "cannot give the new files to %s (%s); run: chown -R %s: %s"
              .formatted(user, FileErrors.format(top, e), user, top),
          e);
    }
  }

  /** Follows no links, so that the directory's owner cannot get files outside it. */
  private static void handBack(SecureDirectoryStream<Path> directory, PosixFileAttributes owner)
      throws IOException {
    for (Path entry : directory) {
      Path name = Objects.requireNonNull(entry.getFileName());
      PosixFileAttributeView view =
          directory.getFileAttributeView(name, PosixFileAttributeView.class, NOFOLLOW_LINKS);
      try {
        PosixFileAttributes file = view.readAttributes();
        if (file.isRegularFile()) {
          give(directory, name, owner);
        } else if (file.isDirectory() && !name.toString().equals(LOST_AND_FOUND)) {
          try (SecureDirectoryStream<Path> below =
              directory.newDirectoryStream(name, NOFOLLOW_LINKS)) {
            handBack(below, owner);
          }
        }
      } catch (NoSuchFileException deleted) {
        // A file that is gone needs no owner.
      }
    }
    give(directory, Path.of("."), owner);
  }

  /** Syncs the change, because the owner could not start after a power failure had undone it. */
  private static void give(
      SecureDirectoryStream<Path> directory, Path name, PosixFileAttributes owner)
      throws IOException {
    PosixFileAttributeView file =
        directory.getFileAttributeView(name, PosixFileAttributeView.class, NOFOLLOW_LINKS);
    if (belongsToRoot(file.readAttributes())) {
      file.setGroup(owner.group());
      file.setOwner(owner.owner());
      try (FileChannel channel =
          (FileChannel) directory.newByteChannel(name, Set.of(NOFOLLOW_LINKS))) {
        channel.force(true);
      }
    }
  }

  /**
   * Returns what to do if the directory has a file of another user that this process may not write,
   * as a coordinator leaves behind that was killed while it ran as root.
   */
  public static Optional<String> adviceOnForeignFiles(Path directory) {
    String user = System.getProperty("user.name");
    return findForeign(directory, user)
        .map(file ->
            "%s belongs to another user; if %s is the coordinator's user, run as root: chown -R %s: %s"
                .formatted(file, user, user, directory));
  }

  private static Optional<Path> findForeign(Path file, String user) {
    try {
      if (file.endsWith(LOST_AND_FOUND)) {
        return Optional.empty();
      } else if (!Files.isWritable(file) && !Files.getOwner(file).getName().equals(user)) {
        return Optional.of(file);
      }
      try (Stream<Path> entries = Files.list(file)) {
        return entries
            .filter(entry -> !Files.isSymbolicLink(entry))
            .flatMap(entry -> findForeign(entry, user).stream())
            .findFirst();
      }
    } catch (IOException | UncheckedIOException notAReadableDirectory) {
      return Optional.empty();
    }
  }
}
