package io.baton.coordinator.raft;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.apache.ratis.metrics.LongCounter;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.metrics.MetricRegistryInfo;
import org.apache.ratis.metrics.RatisMetricRegistry;
import org.apache.ratis.metrics.Timekeeper;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.metrics.SegmentedRaftLogMetrics;
import org.apache.ratis.util.TimeDuration;

/**
 * A minimal replacement for Ratis's metrics library. It forwards the duration of log fsyncs, which
 * only Ratis can measure. All other timers, of which there are dozens per entry, do nothing and
 * never read the clock.
 *
 * <p>Ratis loads one instance per process through {@code META-INF/services}, so the listeners are
 * kept in a static map. Thread-safe.
 */
public final class RatisTimers extends MetricRegistries {
  private static final Map<String, LongConsumer> SYNC_LISTENERS = new ConcurrentHashMap<>();
  private static final Timekeeper.Context UNTIMED = () -> 0;

  /** Creates the registries. Called by Ratis's service loader. */
  public RatisTimers() {}

  /**
   * Registers a listener for the fsync durations, in nanoseconds, of the next log that the given
   * server opens.
   */
  static void onSync(RaftPeerId server, RaftGroupId group, LongConsumer listener) {
    SYNC_LISTENERS.put(RaftGroupMemberId.valueOf(server, group).toString(), listener);
  }

  @Override
  public RatisMetricRegistry create(MetricRegistryInfo info) {
    return new ComponentRegistry(info);
  }

  /** The metrics registry for one component of a Ratis server. */
  private record ComponentRegistry(MetricRegistryInfo info) implements RatisMetricRegistry {
    @Override
    public Timekeeper timer(String name) {
      LongConsumer listener =
          name.equals(SegmentedRaftLogMetrics.RAFT_LOG_SYNC_TIME)
              ? SYNC_LISTENERS.remove(info.getPrefix())
              : null;
      return listener == null ? () -> UNTIMED : () -> startTimer(listener);
    }

    private static Timekeeper.Context startTimer(LongConsumer listener) {
      long startNanos = System.nanoTime();
      return () -> {
        long elapsedNanos = System.nanoTime() - startNanos;
        listener.accept(elapsedNanos);
        return elapsedNanos;
      };
    }

    @Override
    public LongCounter counter(String name) {
      return new SimpleCounter(new LongAdder());
    }

    @Override
    public boolean remove(String name) {
      return false;
    }

    @Override
    public <T> void gauge(String name, Supplier<Supplier<T>> value) {}

    @Override
    public MetricRegistryInfo getMetricRegistryInfo() {
      return info;
    }
  }

  private record SimpleCounter(LongAdder sum) implements LongCounter {
    @Override
    public void inc(long by) {
      sum.add(by);
    }

    @Override
    public void dec(long by) {
      sum.add(-by);
    }

    @Override
    public long getCount() {
      return sum.sum();
    }
  }

  // ------------------------------------------------------------------ no-op methods

  @Override
  public void clear() {}

  @Override
  public boolean remove(MetricRegistryInfo info) {
    return false;
  }

  @Override
  public Optional<RatisMetricRegistry> get(MetricRegistryInfo info) {
    return Optional.empty();
  }

  @Override
  public Set<MetricRegistryInfo> getMetricRegistryInfos() {
    return Set.of();
  }

  @Override
  public Collection<RatisMetricRegistry> getMetricRegistries() {
    return List.of();
  }

  @Override
  public void addReporterRegistration(
      Consumer<RatisMetricRegistry> start, Consumer<RatisMetricRegistry> stop) {}

  @Override
  public void enableJmxReporter() {}

  @Override
  public void enableConsoleReporter(TimeDuration interval) {}
}
