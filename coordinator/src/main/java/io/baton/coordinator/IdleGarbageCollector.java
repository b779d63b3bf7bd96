package io.baton.coordinator;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Has old objects collected while there is nothing to do. The serial collector looks at them only
 * when the heap is full: an idle coordinator would keep all the memory that it ever had, and pause
 * in a busy moment instead.
 */
final class IdleGarbageCollector implements AutoCloseable {
  private static final long LOOK_MILLIS = 1_000;
  private static final String SERIAL = "Tenured Gen";

  /** A larger heap may hold so much that lives that a collection takes seconds. */
  private static final long LARGEST_HEAP = 1L << 30;

  private final MemoryPoolMXBean old;
  private final BooleanSupplier leads;
  private final OperatingSystemMXBean system =
      (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
  private final IdleGcPolicy quiet = new IdleGcPolicy();
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          work -> {
            Thread daemon = new Thread(work, "heap-care");
            daemon.setDaemon(true);
            return daemon;
          });

  private IdleGarbageCollector(MemoryPoolMXBean old, BooleanSupplier leads) {
    this.old = old;
    this.leads = leads;
  }

  /**
   * Looks every second from now on, if this process has that collector and a small heap.
   *
   * @param leads whether this coordinator leads: then a pause may cost an election
   */
  static AutoCloseable start(BooleanSupplier leads) {
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      if (pool.getName().equals(SERIAL) && pool.getUsage().getMax() < LARGEST_HEAP) {
        IdleGarbageCollector care = new IdleGarbageCollector(pool, leads);
        var unused =
            care.thread.scheduleWithFixedDelay(
                care::look, LOOK_MILLIS, LOOK_MILLIS, TimeUnit.MILLISECONDS);
        return care;
      }
    }
    return () -> {};
  }

  private void look() {
    MemoryUsage collected = old.getCollectionUsage();
    long lived = collected == null ? 0 : collected.getUsed();
    quiet.look(system.getProcessCpuTime());
    if (quiet.isTimeToCollect(old.getUsage().getUsed(), lived, leads.getAsBoolean())) {
      System.gc();
      quiet.collected(system.getProcessCpuTime());
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
