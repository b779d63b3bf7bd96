package io.baton.coordinator.condition;

import com.sun.management.OperatingSystemMXBean;
import io.baton.coordinator.task.DaemonThreads;
import io.baton.proto.v1.ResourceUsage;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Samples this process's use of its heap and its CPUs. Thread-safe. */
public final class ResourceMonitor implements AutoCloseable {
  private final LongSupplier coreCpuNanos;
  private final ResourceWindow window = new ResourceWindow();
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("baton-resources"));
  private volatile ResourceUsage usage = ResourceUsage.getDefaultInstance();

  /** Starts to sample. The supplier returns the CPU time of the core thread. */
  public ResourceMonitor(LongSupplier coreCpuNanos) {
    this.coreCpuNanos = coreCpuNanos;
    long seconds = ResourceWindow.INTERVAL_SECONDS;
    var unused = thread.scheduleWithFixedDelay(this::sample, seconds, seconds, TimeUnit.SECONDS);
  }

  /** Returns the latest result. Never blocks. */
  public ResourceUsage usage() {
    return usage;
  }

  private void sample() {
    long live = 0;
    long max = 0;
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      MemoryUsage collected = pool.getCollectionUsage();
      // Among the heap's pools, only an old generation has a usage threshold.
      if (pool.getType() == MemoryType.HEAP
          && pool.isUsageThresholdSupported()
          && collected != null) {
        live += collected.getUsed();
        max = Math.max(max, pool.getUsage().getMax());
      }
    }
    // Unlike the CPU time, this load takes a container's quota into account.
    double load =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuLoad();
    usage =
        window.add(
            new ResourceWindow.Sample(
                System.nanoTime(), max == 0 ? 0 : live, max, load, coreCpuNanos.getAsLong()));
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
