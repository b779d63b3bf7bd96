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
 * Triggers a full GC when the coordinator is idle. The serial collector collects the old generation only when it is full. Without this class, an idle coordinator would keep its peak memory usage, and would pause at a busy moment instead.
 */
final class IdleGarbageCollector implements AutoCloseable {
  private static final long LOOK_MILLIS = 1_000;
  private static final String SERIAL = "Tenured Gen";

  /**
   * Larger heaps may hold so much live data that a full GC takes seconds.
   */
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
   * Starts checking once per second. Does nothing unless the JVM uses the serial collector with a small heap.
   * @param leads whether this coordinator is the leader, in which case a pause may cause an election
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
