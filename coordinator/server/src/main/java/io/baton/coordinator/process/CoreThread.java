package io.baton.coordinator.process;

import io.baton.coordinator.rpc.CoreQueue;
import io.baton.coordinator.service.Ticker;
import java.lang.management.ManagementFactory;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The single thread that owns the replicated state and the service layer. It runs queued tasks in
 * order, and runs the tick when it is due. The number of queued client tasks is bounded. Tasks from
 * the Raft log and stream-close notifications are not bounded here, because they must not be lost
 * and their sources already limit them.
 *
 * <p>Any exception on this thread is treated as a broken invariant and stops the process.
 */
public final class CoreThread implements CoreQueue {
  private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /**
   * The longest sleep. The watchdog's ping usually ends it earlier, so that one wake-up serves
   * both.
   */
  private static final long MAX_SLEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(120);

  private static final long MIN_TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private static final int TASKS_PER_CLOCK_CHECK = 16;

  private final LinkedBlockingQueue<Runnable> queue = new LinkedBlockingQueue<>();
  private final AtomicInteger queuedClientTasks = new AtomicInteger();
  private final int maxClientTasks;
  private final Ticker ticker;
  private final Thread thread;
  private final Consumer<Throwable> errorHandler;
  private @Nullable TickSchedule tickSchedule;
  private final AtomicLong completedClientTasks = new AtomicLong();
  private volatile boolean stopped;

  private record TickSchedule(Runnable tick, LongSupplier nextTickNanos) {}

  /**
   * Starts the thread.
   *
   * @param maxClientTasks the maximum number of queued client tasks
   * @param errorHandler receives any uncaught exception, after which the thread exits
   */
  public CoreThread(int maxClientTasks, Ticker ticker, Consumer<Throwable> errorHandler) {
    this.maxClientTasks = maxClientTasks;
    this.ticker = ticker;
    this.errorHandler = errorHandler;
    this.thread = new Thread(this::run, "baton-core");
    thread.start();
  }

  /** Schedules {@code tick} to run whenever it is due, and otherwise every 50 to 120 ms. */
  public void scheduleTicks(Runnable tick, LongSupplier nextTickNanos) {
    execute(() -> tickSchedule = new TickSchedule(tick, nextTickNanos));
  }

  @Override
  public void execute(Runnable work) {
    queue.add(work);
  }

  @Override
  public boolean offer(Runnable work) {
    if (queuedClientTasks.incrementAndGet() > maxClientTasks) {
      queuedClientTasks.decrementAndGet();
      return false;
    }
    queue.add(() -> {
      queuedClientTasks.decrementAndGet();
      work.run();
      completedClientTasks.incrementAndGet();
    });
    return true;
  }

  /** Returns the number of client tasks completed so far. May be called from any thread. */
  public long completedClientTasks() {
    return completedClientTasks.get();
  }

  /** Returns the CPU time that the thread has used, or -1 if that is unknown. Thread-safe. */
  public long cpuNanos() {
    return ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId());
  }

  private void run() {
    try {
      long lastTickNanos = ticker.nanos();
      int runs = 0;
      while (!stopped) {
        Runnable work = queue.poll();
        if (work == null) {
          work =
              queue.poll(
                  nextDueNanos(lastTickNanos, MAX_SLEEP_NANOS) - ticker.nanos(),
                  TimeUnit.NANOSECONDS);
          runs = 0;
        }
        if (work != null) {
          work.run();
        }
        // Reading the clock costs as much as some tasks, so do not read it after every task.
        if (runs++ % TASKS_PER_CLOCK_CHECK == 0
            && isPast(nextDueNanos(lastTickNanos, TICK_NANOS))) {
          lastTickNanos = ticker.nanos();
          tick();
        }
      }
    } catch (Throwable e) {
      errorHandler.accept(e);
    }
  }

  /**
   * Returns whether the given time has been reached. The clock must be read after the due time has
   * been computed, because the due time may be "now".
   */
  private boolean isPast(long nanos) {
    return ticker.nanos() - nanos >= 0;
  }

  private void tick() {
    if (tickSchedule != null) {
      tickSchedule.tick().run();
    }
  }

  /**
   * Returns when the next tick is due. Ticks are at least 1 ms apart, so that a tick that cannot
   * make progress yet does not spin.
   */
  private long nextDueNanos(long lastTickNanos, long intervalNanos) {
    long latest = lastTickNanos + intervalNanos;
    if (tickSchedule == null) {
      return latest;
    }
    long wanted =
        Math.max(tickSchedule.nextTickNanos().getAsLong(), lastTickNanos + MIN_TICK_NANOS);
    return Math.min(latest, wanted);
  }

  /**
   * Stops the thread after the current task, and waits up to one second for it to exit. Must not be
   * called on the core thread.
   */
  public void stop() {
    stopped = true;
    execute(() -> {});
    try {
      thread.join(TimeUnit.SECONDS.toMillis(1));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
