package io.baton.coordinator.logs;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * Changes log levels at run time, and restores them when a change expires. Guarded by its own monitor.
 */
public final class LogLevelController {
  private final LoggerContext logback;
  private final LongSupplier nanos;
  private final BiConsumer<Duration, Runnable> later;
  private final LogLevels atStart;
  private long changes;
  private boolean ends;
  private long endNanos;

  /**
   * The effective levels and the time until they expire, which is zero if they do not expire.
   */
  public record InForce(LogLevels levels, Duration left) {}

  /**
   * Creates a controller and applies the configured levels.
   */
  LogLevelController(LoggerContext logback, LogLevels configured) {
    this(
        logback,
        configured,
        System::nanoTime,
        (delay, work) ->
            CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS)
                .execute(work));
  }

  LogLevelController(
      LoggerContext logback,
      LogLevels configured,
      LongSupplier nanos,
      BiConsumer<Duration, Runnable> later) {
    this.logback = logback;
    this.nanos = nanos;
    this.later = later;
    atStart = configured.over(read());
    write(configured);
  }

  /**
   * Returns the effective levels.
   */
  public synchronized InForce inForce() {
    long leftMillis = TimeUnit.NANOSECONDS.toMillis(endNanos - nanos.getAsLong());
    return new InForce(read(), Duration.ofMillis(ends ? Math.max(1, leftMillis) : 0));
  }

  /**
   * Sets the given levels, and resets all other components to their startup levels.
   * @param lasting how long the change lasts, or zero to keep it until the next change
   */
  public synchronized InForce set(LogLevels levels, Duration lasting) {
    long change = ++changes;
    write(levels.over(atStart));
    ends = !lasting.isZero();
    endNanos = nanos.getAsLong() + lasting.toNanos();
    if (ends) {
      later.accept(lasting, () -> undo(change));
    }
    return inForce();
  }

  private synchronized void undo(long change) {
    if (change == changes) {
      var unused = set(LogLevels.NONE, Duration.ZERO);
    }
  }

  private LogLevels read() {
    Map<LogComponent, Level> levels = new EnumMap<>(LogComponent.class);
    for (LogComponent part : LogComponent.values()) {
      levels.put(part, logback.getLogger(part.logger()).getEffectiveLevel());
    }
    return new LogLevels(levels);
  }

  private void write(LogLevels levels) {
    levels.byPart().forEach((part, level) -> logback.getLogger(part.logger()).setLevel(level));
  }
}
