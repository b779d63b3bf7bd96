package io.baton.coordinator.backup;

import io.baton.coordinator.config.BackupConfig;
import io.baton.coordinator.disk.FileErrors;
import io.baton.coordinator.service.BackupSource;
import io.baton.tls.PrivateDirectory;
import io.baton.tls.PrivateFile;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically writes a backup to a directory if the state has changed, and deletes the oldest
 * backups. The time of the last backup is taken from the file names, so restarts do not affect the
 * schedule. A failed backup is recorded and retried. All work runs on a dedicated thread.
 */
public final class BackupScheduler implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BackupScheduler.class);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
  private static final long MAX_CHECK_INTERVAL_MILLIS = 60_000;
  private static final long MIN_RETRY_MILLIS = 3_000;
  private static final long RETRY_FACTOR = 20;

  private final BackupConfig config;
  private final String prefix;
  private final OnlineBackupSource backups;
  private final BooleanSupplier hasRoom;
  private final ScheduledExecutorService thread =
      new ScheduledThreadPoolExecutor(
          1, work -> new Thread(work, "baton-backup"), new ThreadPoolExecutor.DiscardPolicy());
  private long savedRevision;

  /**
   * Creates a scheduler whose file names start with {@code prefix}. It never touches other files.
   *
   * @param hasRoom false while a backup would take the last disk space of the data directory
   */
  public BackupScheduler(
      BackupConfig config, String prefix, OnlineBackupSource backups, BooleanSupplier hasRoom) {
    this.hasRoom = hasRoom;
    this.config = config;
    this.prefix = prefix;
    this.backups = backups;
  }

  /** Starts the schedule, and checks at once that the directory is writable. */
  public void start(BackupOutcomes outcomes) {
    thread.execute(() -> {
      var _ = checkDirectory(outcomes);
      scheduleCheck(outcomes, 0);
    });
  }

  /** A failure is retried soon, so that a repair shows, unless the attempts are expensive. */
  private void scheduleCheck(BackupOutcomes outcomes, long lastAttemptMillis) {
    long millis = Math.min(MAX_CHECK_INTERVAL_MILLIS, config.interval().toMillis());
    if (outcomes.failure().isPresent()) {
      millis = Math.min(millis, Math.max(MIN_RETRY_MILLIS, RETRY_FACTOR * lastAttemptMillis));
    }
    var _ = thread.schedule(() -> checkSchedule(outcomes), millis, TimeUnit.MILLISECONDS);
  }

  private boolean checkDirectory(BackupOutcomes outcomes) {
    Optional<String> obstacle = BackupDirectory.obstacle(config.directory());
    obstacle.ifPresent(cause -> outcomes.failed(cause, true));
    return obstacle.isEmpty();
  }

  private void checkSchedule(BackupOutcomes outcomes) {
    long startNanos = System.nanoTime();
    try {
      if (checkDirectory(outcomes)) {
        saveIfDue(Instant.now()).ifPresent(outcomes::succeeded);
      }
    } catch (IOException | RuntimeException e) {
      if (!thread.isShutdown()) {
        outcomes.failed(cause(e), false);
      }
    }
    scheduleCheck(outcomes, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
  }

  /** Omits the name of the temporary file, which differs with each attempt. */
  private String cause(Exception failure) {
    if (failure instanceof FileSystemException file && file.getReason() != null) {
      return file.getReason();
    }
    return failure instanceof IOException io
        ? FileErrors.format(config.directory(), io)
        : failure.toString();
  }

  /**
   * Writes a backup if one is due and the state has changed.
   *
   * @return the latest time at which the state is known to be backed up, or empty if the cluster
   *     has not been bootstrapped yet
   */
  Optional<Instant> saveIfDue(Instant now) throws IOException {
    BackupDirectory.restrict(config.directory());
    String cluster = backups.clusterId();
    // Include the cluster id, so that a new cluster that replaces a lost one does not delete the
    // old cluster's backups.
    String stem = prefix + cluster.replaceFirst("-.*", "") + "-";
    List<Path> older = BackupDirectory.list(config.directory(), Pattern.quote(stem));
    Path file = file(stem, now);
    Path due = file(stem, now.minus(config.interval()));
    Optional<Path> recent =
        older.stream()
            .filter(other -> other.compareTo(due) > 0 && other.compareTo(file) <= 0)
            .findFirst();
    if (recent.isPresent()) {
      return Optional.of(Files.getLastModifiedTime(recent.get()).toInstant());
    }
    BackupSource.Frozen frozen = backups.freezeNow();
    if (cluster.isEmpty() || (frozen.revision() == savedRevision && !older.isEmpty())) {
      return cluster.isEmpty() ? Optional.empty() : Optional.of(now);
    }
    if (!hasRoom.getAsBoolean()) {
      throw new IOException("the disk, which also has the data directory, is nearly full");
    }
    PrivateDirectory.create(config.directory());
    PrivateFile.write(file, frozen::writeTo);
    savedRevision = frozen.revision();
    LOG.info("backup={} rev={}", file, savedRevision);
    for (Path old : older.stream().skip(config.keep() - 1L).toList()) {
      Files.deleteIfExists(old);
    }
    return Optional.of(now);
  }

  private Path file(String stem, Instant at) {
    return config.directory().resolve(stem + TIME.format(at) + ".backup");
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
