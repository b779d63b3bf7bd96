package io.baton.coordinator.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.baton.coordinator.config.BackupConfig;
import io.baton.coordinator.disk.DurableFiles;
import io.baton.files.InputLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records how the scheduled backups went. A failure is also kept in the data directory until a
 * backup succeeds, so that a restart does not hide it. One thread records, and any thread may read.
 */
public final class BackupOutcomes {
  private static final Logger LOG = LoggerFactory.getLogger(BackupOutcomes.class);
  private static final String FILE = "baton.backup-failure";
  private static final String UNWRITABLE = "unwritable";

  private final BackupConfig config;
  private final Path file;
  private final boolean inDataDirectory;
  private final Instant started = Instant.now();
  private volatile Instant lastSuccess = Instant.EPOCH;
  private volatile Optional<Failure> failure;

  /**
   * Why the latest attempt failed.
   *
   * @param since the time of the first failure after the last success
   * @param unwritable whether this process may not write to the directory at all
   * @param cause one line of text
   */
  public record Failure(Instant since, boolean unwritable, String cause) {}

  /** Loads the failure that an earlier process has recorded for the same backup directory. */
  public BackupOutcomes(BackupConfig config, Path dataDirectory) {
    this.config = config;
    this.file = dataDirectory.resolve(FILE);
    this.inDataDirectory = config.directory().normalize().startsWith(dataDirectory.normalize());
    this.failure = load(file, config.directory());
  }

  private static Optional<Failure> load(Path file, Path directory) {
    try {
      List<String> lines = new String(InputLimit.SMALL_FILE.read(file), UTF_8).lines().toList();
      return lines.get(0).equals(directory.toString())
          ? Optional.of(
              new Failure(
                  Instant.parse(lines.get(1)), lines.get(2).equals(UNWRITABLE), lines.get(3)))
          : Optional.empty();
    } catch (NoSuchFileException none) {
      return Optional.empty();
    } catch (IOException | RuntimeException e) {
      LOG.warn("ignoring the unreadable file {}: {}", file, e.toString());
      return Optional.empty();
    }
  }

  public BackupConfig config() {
    return config;
  }

  /** Returns whether the backups would be lost together with the data directory. */
  public boolean isInDataDirectory() {
    return inDataDirectory;
  }

  public Instant started() {
    return started;
  }

  /** Returns the latest time at which the state is known to be backed up, or the epoch. */
  public Instant lastSuccess() {
    return lastSuccess;
  }

  public Optional<Failure> failure() {
    return failure;
  }

  void succeeded(Instant at) {
    lastSuccess = at;
    if (failure.isPresent()) {
      LOG.info("backups to {} work again", config.directory());
    }
    failure = Optional.empty();
    try {
      if (Files.deleteIfExists(file)) {
        DurableFiles.sync(file.resolveSibling("."));
      }
    } catch (IOException e) {
      LOG.warn("cannot delete {}: {}", file, e.toString());
    }
  }

  void failed(String cause, boolean unwritable) {
    Failure next =
        new Failure(
            failure.map(Failure::since).orElseGet(Instant::now),
            unwritable,
            cause.replaceAll("\\s+", " "));
    if (failure.equals(Optional.of(next))) {
      return;
    }
    LOG.warn("failed to write a backup to {}: {}", config.directory(), next.cause());
    failure = Optional.of(next);
    String text =
        String.join(
            "\n",
            config.directory().toString(),
            next.since().toString(),
            unwritable ? UNWRITABLE : "failed",
            next.cause());
    try {
      DurableFiles.write(file, (text + "\n").getBytes(UTF_8));
    } catch (IOException e) {
      LOG.warn("cannot record the failed backup in {}: {}", file, e.toString());
    }
  }
}
