package io.baton.coordinator.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Gives a file a second name. Some file systems refuse (FAT, many network and FUSE ones): there a
 * copy does as well, for files that nobody changes.
 */
@FunctionalInterface
interface HardLinks {
  HardLinks OF_SYSTEM = Files::createLink;

  void create(Path name, Path file) throws IOException;

  /** Whether the file system of a directory has them. Leaves nothing there. */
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
