package io.baton.coordinator.process;

import io.baton.coordinator.rpc.CoreQueue;
import io.baton.coordinator.service.Ticker;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The single thread that owns the replicated state and the service layer. It runs queued tasks, and
 * runs the tick when it is due. Its own methods queue to the lane of the sessions.
 *
 * <p>That lane comes first, but leaves a quarter of the time to the others if they have work. The
 * other lanes share their time equally. A task is never interrupted, so each must be short.
 *
 * <p>The number of client tasks in each lane is bounded. Tasks from the Raft log and stream-close
 * notifications are not bounded here, because they must not be lost and their sources already limit
 * them.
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

  /** A lane keeps its turn for this long, so that commands that arrive together share a round. */
  private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /** How many times as long as another lane's turn the sessions may run after it. */
  private static final int SESSIONS_FACTOR = 3;

  private final LaneQueue sessions = new LaneQueue();
  private final LaneQueue requests = new LaneQueue();
  private final LaneQueue reads = new LaneQueue();
  private final LaneQueue watches = new LaneQueue();
  private final List<LaneQueue> others = List.of(requests, watches, reads);
  private final int maxClientTasks;
  private final Ticker ticker;
  private final Thread thread;
  private final Consumer<Throwable> errorHandler;
  private @Nullable TickSchedule tickSchedule;
  private final AtomicLong completedClientTasks = new AtomicLong();
  private volatile boolean stopped;
  private volatile boolean sleeping;

  /** How much longer the sessions may keep the other lanes waiting. */
  private long sessionsCreditNanos = SESSIONS_FACTOR * SLICE_NANOS;

  /** The used time of the lane whose turn it was last. An idle lane saves up no time below it. */
  private long minUsedNanos;

  private record TickSchedule(Runnable tick, LongSupplier nextTickNanos) {}

  private final class LaneQueue implements CoreQueue {
    final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    final AtomicInteger clientTasks = new AtomicInteger();
    long usedNanos;

    @Override
    public void execute(Runnable work) {
      tasks.add(work);
      if (sleeping) {
        LockSupport.unpark(thread);
      }
    }

    @Override
    public boolean offer(Runnable work) {
      if (clientTasks.incrementAndGet() > maxClientTasks) {
        clientTasks.decrementAndGet();
        return false;
      }
      execute(() -> {
        clientTasks.decrementAndGet();
        work.run();
        completedClientTasks.incrementAndGet();
      });
      return true;
    }

    @Override
    public CoreQueue lane(Lane lane) {
      return CoreThread.this.lane(lane);
    }
  }

  /**
   * Starts the thread.
   *
   * @param maxClientTasks the maximum number of client tasks in each lane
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
    sessions.execute(work);
  }

  @Override
  public boolean offer(Runnable work) {
    return sessions.offer(work);
  }

  @Override
  public CoreQueue lane(Lane lane) {
    return switch (lane) {
      case SESSIONS -> sessions;
      case REQUESTS -> requests;
      case READS -> reads;
      case WATCHES -> watches;
    };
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
      while (!stopped) {
        if (!runTurn()) {
          sleepUntil(nextDueNanos(lastTickNanos, MAX_SLEEP_NANOS));
          var _ = runTurn();
        }
        if (isPast(nextDueNanos(lastTickNanos, TICK_NANOS))) {
          lastTickNanos = ticker.nanos();
          tick();
        }
      }
    } catch (Throwable e) {
      errorHandler.accept(e);
    }
  }

  /** Runs tasks of the lane whose turn it is. Returns false if there is no task. */
  private boolean runTurn() {
    LaneQueue other = leastServedOther();
    if (!sessions.tasks.isEmpty() && (other == null || sessionsCreditNanos > 0)) {
      long nanos = runSlice(sessions);
      sessionsCreditNanos -= other == null ? 0 : nanos;
      return true;
    }
    if (other != null) {
      long nanos = runSlice(other);
      minUsedNanos = other.usedNanos;
      other.usedNanos += nanos;
      sessionsCreditNanos = SESSIONS_FACTOR * Math.max(SLICE_NANOS, nanos);
    }
    return other != null;
  }

  private @Nullable LaneQueue leastServedOther() {
    LaneQueue least = null;
    for (LaneQueue lane : others) {
      lane.usedNanos = Math.max(lane.usedNanos, minUsedNanos);
      if (!lane.tasks.isEmpty() && (least == null || lane.usedNanos < least.usedNanos)) {
        least = lane;
      }
    }
    return least;
  }

  /** Runs at least one task of a lane that has one, and returns the time that they have taken. */
  private long runSlice(LaneQueue lane) {
    long startNanos = ticker.nanos();
    long nanos;
    do {
      lane.tasks.remove().run();
      nanos = ticker.nanos() - startNanos;
    } while (nanos < SLICE_NANOS && !stopped && !lane.tasks.isEmpty());
    return nanos;
  }

  /**
   * A task that is added after the check for tasks finds {@code sleeping} set, and ends the sleep.
   */
  private void sleepUntil(long nanos) {
    sleeping = true;
    if (sessions.tasks.isEmpty() && leastServedOther() == null) {
      LockSupport.parkNanos(this, nanos - ticker.nanos());
    }
    sleeping = false;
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
