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
 * Changes log levels at run time, and restores them when a change expires. Guarded by its own
 * monitor.
 */
public final class LogLevelController {
  private final LoggerContext logback;
  private final LongSupplier nanos;
  private final BiConsumer<Duration, Runnable> scheduler;
  private final LogLevels startupLevels;
  private long changes;
  private boolean expires;
  private long expiryNanos;

  /** The effective levels and the time until they expire, which is zero if they do not expire. */
  public record EffectiveLevels(LogLevels levels, Duration remaining) {}

  /** Creates a controller and applies the configured levels. */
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
      BiConsumer<Duration, Runnable> scheduler) {
    this.logback = logback;
    this.nanos = nanos;
    this.scheduler = scheduler;
    startupLevels = configured.withDefaults(readLevels());
    applyLevels(configured);
  }

  /** Returns the effective levels. */
  public synchronized EffectiveLevels effectiveLevels() {
    long remainingMillis = TimeUnit.NANOSECONDS.toMillis(expiryNanos - nanos.getAsLong());
    return new EffectiveLevels(
        readLevels(), Duration.ofMillis(expires ? Math.max(1, remainingMillis) : 0));
  }

  /**
   * Sets the given levels, and resets all other components to their startup levels.
   *
   * @param duration how long the change lasts, or zero to keep it until the next change
   */
  public synchronized EffectiveLevels set(LogLevels levels, Duration duration) {
    long change = ++changes;
    applyLevels(levels.withDefaults(startupLevels));
    expires = !duration.isZero();
    expiryNanos = nanos.getAsLong() + duration.toNanos();
    if (expires) {
      scheduler.accept(duration, () -> undo(change));
    }
    return effectiveLevels();
  }

  private synchronized void undo(long change) {
    if (change == changes) {
      var _ = set(LogLevels.NONE, Duration.ZERO);
    }
  }

  private LogLevels readLevels() {
    Map<LogComponent, Level> levels = new EnumMap<>(LogComponent.class);
    for (LogComponent component : LogComponent.values()) {
      levels.put(component, logback.getLogger(component.logger()).getEffectiveLevel());
    }
    return new LogLevels(levels);
  }

  private void applyLevels(LogLevels levels) {
    levels
        .byComponent()
        .forEach((component, level) -> logback.getLogger(component.logger()).setLevel(level));
  }
}
