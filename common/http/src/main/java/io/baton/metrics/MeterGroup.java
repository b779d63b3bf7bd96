package io.baton.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A group of meters that are registered and removed together. Meters are named as Prometheus shows
 * them, so that searching for a metric name finds its code. The names are converted to Micrometer's
 * form for the registry: {@code baton_lease_remaining_seconds} becomes {@code
 * baton.lease.remaining} with the base unit seconds. Labels are passed as alternating names and
 * values. Thread-safe.
 *
 * <p>Meters are not created at startup, because loading Micrometer costs 100 ms of CPU time even if
 * nothing scrapes them.
 */
public final class MeterGroup {
  private static final List<String> UNITS = List.of("seconds", "bytes");

  private final MeterRegistry registry;
  private final Tags commonTags;
  private final List<Meter> registered = new ArrayList<>();
  private final List<Meter> histograms = new ArrayList<>();
  private final Set<MeterGroup> children = new LinkedHashSet<>();
  private volatile @Nullable MeterGroup parent;

  /** Strong references to the value suppliers, which Micrometer references only weakly. */
  private final List<DoubleSupplier> sources = new ArrayList<>();

  /**
   * Creates an empty group. The caller must keep a reference to it, because the registry does not.
   */
  public MeterGroup(MeterRegistry registry) {
    this(registry, Tags.empty());
  }

  private MeterGroup(MeterRegistry registry, Tags commonTags) {
    this.registry = registry;
    this.commonTags = commonTags;
  }

  /**
   * Returns a child group whose meters all have the given labels. It is removed together with this
   * group.
   */
  public synchronized MeterGroup child(String... labels) {
    MeterGroup child = detachedChild(labels);
    child.parent = this;
    children.add(child);
    return child;
  }

  /**
   * Returns an independent group whose meters all have the given labels. The caller must keep a
   * reference to it and remove it.
   */
  public MeterGroup detachedChild(String... labels) {
    return new MeterGroup(registry, commonTags.and(labels));
  }

  /** Registers a gauge. */
  public synchronized void gauge(String name, String help, DoubleSupplier value, String... labels) {
    sources.add(value);
    registered.add(
        Gauge.builder(micrometerName(name), value, DoubleSupplier::getAsDouble)
            .baseUnit(unit(name))
            .description(help)
            .tags(commonTags.and(labels))
            .register(registry));
  }

  /** Registers a gauge whose value is 1 or 0. */
  public void flag(String name, String help, BooleanSupplier value, String... labels) {
    gauge(name, help, () -> value.getAsBoolean() ? 1 : 0, labels);
  }

  /** Registers a monotonic counter. The name must end in {@code _total}. */
  public synchronized void counter(
      String name, String help, DoubleSupplier count, String... labels) {
    sources.add(count);
    registered.add(
        FunctionCounter.builder(
                micrometerName(stripSuffix(name, "total")), count, DoubleSupplier::getAsDouble)
            .description(help)
            .tags(commonTags.and(labels))
            .register(registry));
  }

  /**
   * Registers a histogram. The name must end in {@code _seconds}. {@link #remove} keeps it, because
   * several recorders may feed one with the same name and labels.
   */
  public synchronized void histogram(
      String name,
      String help,
      HistogramBuckets buckets,
      DurationRecorder recorder,
      String... labels) {
    Timer timer =
        Timer.builder(micrometerName(name))
            .description(help)
            .serviceLevelObjectives(buckets.bounds())
            .tags(commonTags.and(labels))
            .register(registry);
    histograms.add(timer);
    recorder.attach(nanos -> timer.record(nanos, TimeUnit.NANOSECONDS));
  }

  /** Removes the gauges and counters from the registry. */
  public synchronized void remove() {
    children.forEach(MeterGroup::remove);
    children.clear();
    registered.forEach(registry::remove);
    registered.clear();
    sources.clear();
  }

  /** Removes the meters, including this group's histograms, because their subject is gone. */
  public void discard() {
    MeterGroup owner = parent;
    if (owner != null) {
      synchronized (owner) {
        owner.children.remove(this);
      }
    }
    synchronized (this) {
      remove();
      histograms.forEach(registry::remove);
      histograms.clear();
    }
  }

  /** Returns an enum constant as a label value, such as {@code session_expired}. */
  public static String labelValue(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  private static @Nullable String unit(String name) {
    return UNITS.stream().filter(unit -> name.endsWith("_" + unit)).findFirst().orElse(null);
  }

  private static String micrometerName(String name) {
    String unit = unit(name);
    return (unit == null ? name : stripSuffix(name, unit)).replace('_', '.');
  }

  private static String stripSuffix(String name, String suffix) {
    if (!name.endsWith("_" + suffix)) {
      throw new IllegalArgumentException(name + " does not end in _" + suffix);
    }
    return name.substring(0, name.length() - suffix.length() - 1);
  }
}
