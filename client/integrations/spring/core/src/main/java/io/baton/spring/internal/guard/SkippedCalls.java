package io.baton.spring.internal.guard;

import io.baton.agent.runtime.BackgroundLog;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the calls of guarded methods that did not run. Each method logs its first skipped call,
 * and then at most one line every ten minutes. Thread-safe.
 */
public final class SkippedCalls {
  private static final Logger LOG = LoggerFactory.getLogger(SkippedCalls.class);
  private static final long LOG_INTERVAL_NANOS = Duration.ofMinutes(10).toNanos();

  /** Identifies a guarded method by {@code Class.method}. */
  public record GuardedMethod(String group, String name) {
    static GuardedMethod of(String group, Method method) {
      return new GuardedMethod(
          group, method.getDeclaringClass().getSimpleName() + "." + method.getName());
    }
  }

  private static final class SkipCounter {
    final AtomicLong count = new AtomicLong();
    final AtomicLong nextLogNanos;

    SkipCounter(long now) {
      nextLogNanos = new AtomicLong(now);
    }
  }

  private final LongSupplier nanoClock;
  private final Map<GuardedMethod, SkipCounter> counters = new ConcurrentHashMap<>();
  private final List<BiConsumer<GuardedMethod, AtomicLong>> observers = new ArrayList<>();

  /** Creates an instance with no recorded calls. */
  public SkippedCalls(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /** Counts a call, and returns whether it was logged. */
  public boolean record(GuardedMethod method, String reason) {
    long now = nanoClock.getAsLong();
    SkipCounter known = counters.get(method);
    SkipCounter counter = known != null ? known : add(method, now);
    long count = counter.count.incrementAndGet();
    long due = counter.nextLogNanos.get();
    if (now - due < 0 || !counter.nextLogNanos.compareAndSet(due, now + LOG_INTERVAL_NANOS)) {
      return false;
    }
    BackgroundLog.submit(() ->
        LOG.info(
            "Skipped {} in group {}: {} (skipped calls so far: {})",
            method.name(),
            method.group(),
            reason,
            count));
    return true;
  }

  private synchronized SkipCounter add(GuardedMethod method, long now) {
    SkipCounter created = new SkipCounter(now);
    SkipCounter earlier = counters.putIfAbsent(method, created);
    if (earlier != null) {
      return earlier;
    }
    observers.forEach(observer -> observer.accept(method, created.count));
    return created;
  }

  /**
   * Passes each method's counter to the observer. Existing counters are passed immediately, and any
   * other counter when its method is first skipped.
   */
  public synchronized void observe(BiConsumer<GuardedMethod, AtomicLong> observer) {
    observers.add(observer);
    counters.forEach((method, counter) -> observer.accept(method, counter.count));
  }
}
