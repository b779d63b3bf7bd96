package io.baton.coordinator.process;

import io.baton.coordinator.service.port.FaultHandler;
import io.baton.coordinator.task.DaemonThreads;
import io.baton.coordinator.task.PeriodicTask;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Halts a coordinator that hangs in a way that only a restart ends: threads are deadlocked, or the
 * core thread is in an endless loop. It exits instead of failing the liveness probe, because
 * systemd has no probe.
 *
 * <p>Elapsed time is no evidence. A thread that waits for a stalled disk, a quorum or a CPU
 * continues by itself, and a restart would end the coordinator's lease extensions.
 */
public final class HangDetector implements AutoCloseable {
  private static final long CHECK_INTERVAL_MILLIS = 30_000;

  /** Far more than loading the largest state takes. */
  private static final Duration MAX_CPU_TIME = Duration.ofMinutes(5);

  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
  private final Executor core;
  private final LongSupplier coreCpuNanos;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("baton-hangs"));
  private volatile boolean responded = true;

  // Owned by the thread.
  private long cpuNanosAtPing;
  private boolean wasDeadlocked;

  public HangDetector(Executor core, LongSupplier coreCpuNanos) {
    this.core = core;
    this.coreCpuNanos = coreCpuNanos;
  }

  /** Starts checking twice a minute. */
  public void start(FaultHandler faults) {
    PeriodicTask.start(
        thread,
        CHECK_INTERVAL_MILLIS,
        CHECK_INTERVAL_MILLIS,
        () ->
            check()
                .ifPresent(hang -> {
                  throw faults.fatal(hang, null);
                }));
  }

  /** Returns a description of the hang, if there is one. */
  Optional<String> check() {
    return findDeadlock().or(this::findEndlessLoop);
  }

  /** A deadlock must be seen twice, because a wait with a timeout can be part of it. */
  private Optional<String> findDeadlock() {
    long[] ids = threads.findDeadlockedThreads();
    boolean repeated = wasDeadlocked;
    wasDeadlocked = ids != null;
    if (ids == null || !repeated) {
      return Optional.empty();
    }
    return Optional.of(
        Arrays.stream(threads.getThreadInfo(ids))
            .filter(Objects::nonNull)
            .map(each ->
                "%s waits for %s, which %s holds"
                    .formatted(each.getThreadName(), each.getLockName(), each.getLockOwnerName()))
            .collect(Collectors.joining("; ", "threads are deadlocked: ", "")));
  }

  private Optional<String> findEndlessLoop() {
    long cpuNanos = coreCpuNanos.getAsLong();
    if (responded) {
      responded = false;
      cpuNanosAtPing = cpuNanos;
      core.execute(() -> responded = true);
    }
    return cpuNanos - cpuNanosAtPing < MAX_CPU_TIME.toNanos()
        ? Optional.empty()
        : Optional.of(
            "the core thread has used %d minutes of CPU time without responding"
                .formatted(MAX_CPU_TIME.toMinutes()));
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
