package io.baton.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Finds the file to replace. An atomic rename onto a symbolic link would replace the link itself.
 */
public final class SymbolicLinks {
  private SymbolicLinks() {}

  /**
   * Returns the file at the end of a chain of links, which need not exist, or the path itself if it
   * is not a link.
   */
  public static Path follow(Path path) throws IOException {
    Path target = path;
    while (Files.isSymbolicLink(target)) {
      try {
        // The kernel rejects loops, and other users' links in shared directories.
        target.getFileSystem().provider().checkAccess(target);
      } catch (NoSuchFileException dangling) {
        // The caller creates the file.
      }
      target = target.resolveSibling(Files.readSymbolicLink(target));
    }
    return target;
  }
}
