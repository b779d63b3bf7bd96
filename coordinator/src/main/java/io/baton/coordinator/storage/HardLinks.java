package io.baton.coordinator.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Creates hard links. Some file systems do not support them, such as FAT and many network and FUSE file systems. For immutable files, a copy can be used instead.
 */
@FunctionalInterface
interface HardLinks {
  HardLinks OF_SYSTEM = Files::createLink;

  void create(Path name, Path file) throws IOException;

  /**
   * Returns whether the directory's file system supports hard links. Leaves no files behind.
   */
  default boolean workIn(Path directory) throws IOException {
    Path file = Files.createTempFile(directory, "link", SnapshotDirectory.DRAFT);
    Path name = file.resolveSibling("of-" + file.getFileName());
    try {
      create(name, file);
      return true;
    } catch (IOException | UnsupportedOperationException refused) {
      return false;
    } finally {
      Files.deleteIfExists(name);
      Files.delete(file);
    }
  }

  default void createOrCopy(Path name, Path file) throws IOException {
    try {
      create(name, file);
    } catch (IOException | UnsupportedOperationException refused) {
      Files.copy(file, name);
    }
  }
}
