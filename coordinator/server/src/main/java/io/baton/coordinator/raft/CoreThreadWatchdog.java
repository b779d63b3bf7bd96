package io.baton.coordinator.raft;

import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/**
 * Detects that the core thread is stuck, for example on disk I/O. A stuck leader serves no requests
 * and cannot step down by itself. A core thread that is applying a backlog, or accepting the agents
 * of the previous leader, counts as busy and not as stuck. All ticks must come from one thread.
 *
 * <p>The watchdog counts its own ticks instead of elapsed time, so a pause of the whole process is
 * not mistaken for a stuck core thread.
 */
final class CoreThreadWatchdog {
  /** The units of work between two ticks at which the core thread counts as busy. */
  private static final int MIN_WORK_PER_TICK = 3;

  /**
   * How many times longer a single task may take while it uses the CPU. It may be an endless loop.
   */
  private static final int COMPUTING_FACTOR = 10;

  private static final long MIN_CPU_NANOS_PER_TICK = 2_000_000;

  private final Executor core;
  private final LongUnaryOperator cpuNanos;
  private final LongSupplier work;
  private final LongSupplier timeoutTicks;
  private final Runnable onStuck;
  private volatile long lastPingAnswered;
  private long lastPingSent;
  private long ticksWaited;
  private long lastWork;
  private volatile long coreThreadId;
  private long lastCpuNanos;
  private long computingTicks;

  /**
   * Creates a watchdog.
   *
   * @param work a counter that grows by 1 for each small entry or message that the core thread
   *     handles, and by more for a large one
   * @param cpuNanos returns the CPU time of the thread with an id
   * @param timeoutTicks the number of ticks to wait for a response to a ping
   * @param onStuck called each time the timeout elapses
   */
  CoreThreadWatchdog(
      Executor core,
      LongSupplier work,
      LongUnaryOperator cpuNanos,
      LongSupplier timeoutTicks,
      Runnable onStuck) {
    this.core = core;
    this.work = work;
    this.cpuNanos = cpuNanos;
    this.timeoutTicks = timeoutTicks;
    this.onStuck = onStuck;
  }

  void tick() {
    long currentWork = work.getAsLong();
    boolean working = currentWork - lastWork >= MIN_WORK_PER_TICK;
    lastWork = currentWork;
    if (lastPingAnswered == lastPingSent) {
      ticksWaited = 0;
      computingTicks = 0;
      long ping = ++lastPingSent;
      core.execute(() -> answer(ping));
    } else if (working) {
      ticksWaited = 0;
    } else if (isComputing() && ++computingTicks < COMPUTING_FACTOR * timeoutTicks.getAsLong()) {
      ticksWaited = 0;
    } else if (++ticksWaited >= timeoutTicks.getAsLong()) {
      ticksWaited = 0;
      onStuck.run();
    }
  }

  private void answer(long ping) {
    coreThreadId = Thread.currentThread().threadId();
    lastPingAnswered = ping;
  }

  /** The first reading of a wait is only the baseline. */
  private boolean isComputing() {
    long before = lastCpuNanos;
    lastCpuNanos = coreThreadId == 0 ? 0 : cpuNanos.applyAsLong(coreThreadId);
    return ticksWaited + computingTicks > 0 && lastCpuNanos - before >= MIN_CPU_NANOS_PER_TICK;
  }
}
