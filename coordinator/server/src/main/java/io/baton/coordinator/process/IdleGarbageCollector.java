package io.baton.coordinator.process;

import com.sun.management.OperatingSystemMXBean;
import io.baton.coordinator.task.DaemonThreads;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Triggers a full GC when the coordinator is idle. The serial collector collects the old generation
 * only when it is full. Without this class, an idle coordinator would keep its peak memory usage,
 * and would pause at a busy moment instead. A busy one still does, so this class also keeps the
 * allowance for such pauses current.
 */
public final class IdleGarbageCollector implements AutoCloseable {
  private static final long CHECK_INTERVAL_MILLIS = 1_000;
  private static final String SERIAL_OLD_GEN_POOL = "Tenured Gen";

  /** Larger heaps may hold so much live data that a full GC takes seconds. */
  private static final long MAX_HEAP_BYTES = 1L << 30;

  private final MemoryPoolMXBean oldGen;
  private final BooleanSupplier isLeader;
  private final Runnable allowForPauses;
  private final OperatingSystemMXBean system =
      (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
  private final IdleGcPolicy policy = new IdleGcPolicy();
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("heap-care"));

  private IdleGarbageCollector(
      MemoryPoolMXBean oldGen, BooleanSupplier isLeader, Runnable allowForPauses) {
    this.allowForPauses = allowForPauses;
    this.oldGen = oldGen;
    this.isLeader = isLeader;
  }

  /**
   * Starts checking once per second. Does nothing unless the JVM uses the serial collector with a
   * small heap.
   *
   * @param isLeader whether this coordinator is the leader, in which case a pause may cause an
   *     election
   * @param allowForPauses adapts the election timeout to the size of the state; must not block
   */
  public static AutoCloseable start(BooleanSupplier isLeader, Runnable allowForPauses) {
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      if (pool.getName().equals(SERIAL_OLD_GEN_POOL) && pool.getUsage().getMax() < MAX_HEAP_BYTES) {
        IdleGarbageCollector collector = new IdleGarbageCollector(pool, isLeader, allowForPauses);
        var _ =
            collector.thread.scheduleWithFixedDelay(
                collector::check,
                CHECK_INTERVAL_MILLIS,
                CHECK_INTERVAL_MILLIS,
                TimeUnit.MILLISECONDS);
        return collector;
      }
    }
    return () -> {};
  }

  private void check() {
    allowForPauses.run();
    MemoryUsage afterLastGc = oldGen.getCollectionUsage();
    long liveBytes = afterLastGc == null ? 0 : afterLastGc.getUsed();
    policy.recordSample(system.getProcessCpuTime());
    MemoryUsage now = oldGen.getUsage();
    if (policy.isTimeToCollect(now.getUsed(), liveBytes, isLeader.getAsBoolean())
        || IdleGcPolicy.isLiveDataInDoubt(now.getUsed(), liveBytes, now.getMax())) {
      System.gc();
      policy.recordCollection(system.getProcessCpuTime());
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
