package io.baton.coordinator.condition;

import com.sun.management.OperatingSystemMXBean;
import io.baton.coordinator.task.DaemonThreads;
import io.baton.proto.v1.ResourceUsage;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Measures this process's use of its heap and its CPUs. Thread-safe. */
public final class ResourceMonitor implements AutoCloseable {
  private final LongSupplier coreCpuNanos;
  private final CpuWindow window = new CpuWindow();
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("baton-resources"));

  /** Among the heap's pools, only an old generation has a usage threshold. */
  private final List<MemoryPoolMXBean> oldGenerations =
      ManagementFactory.getMemoryPoolMXBeans().stream()
          .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
          .toList();

  private volatile ResourceUsage cpuUsage = ResourceUsage.getDefaultInstance();

  /** Starts to sample. The supplier returns the CPU time of the core thread. */
  public ResourceMonitor(LongSupplier coreCpuNanos) {
    this.coreCpuNanos = coreCpuNanos;
    long seconds = CpuWindow.INTERVAL_SECONDS;
    var _ = thread.scheduleWithFixedDelay(this::sample, seconds, seconds, TimeUnit.SECONDS);
  }

  /** Returns the current use of the heap, and the recent use of the CPUs. Never blocks. */
  public ResourceUsage usage() {
    ResourceUsage.Builder usage = cpuUsage.toBuilder();
    for (MemoryPoolMXBean pool : oldGenerations) {
      MemoryUsage collected = pool.getCollectionUsage();
      long maxBytes = pool.getUsage().getMax();
      if (collected != null && maxBytes > usage.getMaxHeapBytes()) {
        usage.setLiveHeapBytes(collected.getUsed()).setMaxHeapBytes(maxBytes);
      }
    }
    return usage.build();
  }

  private void sample() {
    OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    cpuUsage =
        window.add(
            new CpuWindow.Sample(
                System.nanoTime(),
                system.getProcessCpuTime(),
                Runtime.getRuntime().availableProcessors(),
                system.getProcessCpuLoad(),
                coreCpuNanos.getAsLong()));
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
