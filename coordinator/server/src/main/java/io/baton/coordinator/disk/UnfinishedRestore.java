package io.baton.coordinator.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.baton.files.InputLimit;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A file that exists from the first to the last change that a restore makes to a data directory. In
 * between, the directory can look empty, and a coordinator that starts at boot after a power
 * failure could be ordered to bootstrap a new cluster, without the backup's data and epochs.
 */
public final class UnfinishedRestore {
  static final String FILE = "baton.restoring";

  private UnfinishedRestore() {}

  /**
   * Durably records that the backup with this checksum is being restored.
   *
   * @throws UnusableDirectoryException if the directory is in use
   */
  public static void begin(Path directory, String checksum) throws IOException {
    FileChannel lock = DataDirectory.lock(directory);
    try (lock) {
      DurableFiles.write(directory.resolve(FILE), checksum.getBytes(UTF_8));
    }
  }

  /** Lets a coordinator use the directory, whose contents must be durable. */
  public static void finish(Path directory) throws IOException {
    Files.delete(directory.resolve(FILE));
    DurableFiles.sync(directory);
  }

  /** Returns the checksum of the backup whose restore has not finished, if there is one. */
  public static Optional<String> checksum(Path directory) throws IOException {
    Path file = directory.resolve(FILE);
    return Files.exists(file)
        ? Optional.of(new String(InputLimit.SMALL_FILE.read(file), UTF_8))
        : Optional.empty();
  }

  /** Refuses a directory in which a restore is running or was interrupted. */
  public static void requireNone(Path directory) throws UnusableDirectoryException {
    if (Files.exists(directory.resolve(FILE))) {
      throw refusal(directory);
    }
  }

  /** Returns the error for a directory whose restore did not finish. */
  public static UnusableDirectoryException refusal(Path directory) {
    return new UnusableDirectoryException(
        "the restore into " + directory + " did not finish; run it again");
  }
}
