package io.baton.coordinator.disk;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The order to bootstrap a new cluster: an empty file in the data directory. It is stored there so
 * that it is lost with the disk. An option or a setting would be obeyed again, and the second
 * cluster would grant the roles that members of the first one still hold.
 */
public final class BootstrapOrder {
  static final String FILE = "baton.bootstrap";

  private BootstrapOrder() {}

  /** Returns the file that stands for the order. */
  public static Path file(Path directory) {
    return directory.resolve(FILE);
  }

  /** Durably gives the order. The directory must exist. */
  public static void give(Path directory) throws IOException {
    try {
      Files.createFile(file(directory));
    } catch (FileAlreadyExistsException given) {
      // Repeating the order changes nothing.
    }
    DurableFiles.sync(directory);
  }

  /** Returns whether the order has been given, and was not removed since. */
  public static boolean isGiven(Path directory) {
    return Files.exists(file(directory));
  }

  /** Durably removes the order, if there is one. */
  public static void remove(Path directory) throws IOException {
    if (isGiven(directory) && Files.deleteIfExists(file(directory))) {
      DurableFiles.sync(directory);
    }
  }
}
