package io.baton.coordinator.backup;

import io.baton.coordinator.config.BackupConfig;
import io.baton.coordinator.service.BackupSource;
import io.baton.tls.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a backup into a directory now and then, if anything has changed, and deletes its oldest.
 * Files tell when the last one was, so restarts neither hasten nor hinder the next. One that fails
 * harms nobody: it is logged, and tried again. A thread of its own owns it.
 */
public final class BackupScheduler implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BackupScheduler.class);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
  private static final long LONGEST_LOOK_MILLIS = 60_000;

  private final BackupConfig config;
  private final String prefix;
  private final OnlineBackupSource backups;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(work -> new Thread(work, "baton-backup"));
  private long savedRevision;

  /** Its files' names begin with {@code prefix}; it touches no others. */
  public BackupScheduler(BackupConfig config, String prefix, OnlineBackupSource backups) {
    this.config = config;
    this.prefix = prefix;
    this.backups = backups;
  }

  /** Begins to look at the clock; tells the last moment whose state is in a backup. */
  public void start(Consumer<Instant> backedUp) {
    long millis = Math.min(LONGEST_LOOK_MILLIS, config.interval().toMillis());
    var unused =
        thread.scheduleWithFixedDelay(() -> look(backedUp), millis, millis, TimeUnit.MILLISECONDS);
  }

  private void look(Consumer<Instant> backedUp) {
    try {
      saveIfDue(Instant.now()).ifPresent(backedUp);
    } catch (IOException | RuntimeException e) {
      LOG.warn("no backup was written to {}: {}", config.directory(), e.toString());
    }
  }

  /** The last moment whose state is in a backup now; empty: there is no cluster yet. */
  Optional<Instant> saveIfDue(Instant now) throws IOException {
    String cluster = backups.clusterId();
    // A cluster that is founded in the place of a lost one must not delete that one's backups.
    String stem = prefix + cluster.replaceFirst("-.*", "") + "-";
    List<Path> older = own(stem);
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

  /** The newest first. */
  private List<Path> own(String stem) throws IOException {
    if (!Files.exists(config.directory())) {
      return List.of();
    }
    String name = Pattern.quote(stem) + "\\d{8}T\\d{6}Z\\.backup";
    try (Stream<Path> files = Files.list(config.directory())) {
      return files
          .filter(file -> String.valueOf(file.getFileName()).matches(name))
          .sorted(Comparator.reverseOrder())
          .toList();
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
