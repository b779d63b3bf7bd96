package io.baton.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Meters of a registry that come and go together. They are named as Prometheus shows them, so that
 * a search for a name finds its code; the registry is told Micrometer's form, {@code
 * baton.lease.remaining} in seconds for {@code baton_lease_remaining_seconds}. Labels are names and
 * values in turn. Thread-safe.
 */
public final class MeterGroup {
  private static final List<String> UNITS = List.of("seconds", "bytes");

  private final MeterRegistry registry;
  private final Tags common;
  private final List<Meter> own = new ArrayList<>();
  private final List<MeterGroup> parts = new ArrayList<>();

  /** Micrometer refers to what it reads weakly. */
  private final List<DoubleSupplier> sources = new ArrayList<>();

  /** None yet. Whoever makes them keeps them: the registry does not. */
  public MeterGroup(MeterRegistry registry) {
    this(registry, Tags.empty());
  }

  private MeterGroup(MeterRegistry registry, Tags common) {
    this.registry = registry;
    this.common = common;
  }

  /** Meters that all have these labels, and go with these. */
  public synchronized MeterGroup part(String... labels) {
    MeterGroup part = apart(labels);
    parts.add(part);
    return part;
  }

  /** Meters that all have these labels, and that the caller keeps and removes. */
  public MeterGroup apart(String... labels) {
    return new MeterGroup(registry, common.and(labels));
  }

  /** A value that goes up and down. */
  public synchronized void gauge(String name, String help, DoubleSupplier value, String... labels) {
    sources.add(value);
    own.add(
        Gauge.builder(dotted(name), value, DoubleSupplier::getAsDouble)
            .baseUnit(unit(name))
            .description(help)
            .tags(common.and(labels))
            .register(registry));
  }

  /** A gauge that is 1 or 0. */
  public void flag(String name, String help, BooleanSupplier value, String... labels) {
    gauge(name, help, () -> value.getAsBoolean() ? 1 : 0, labels);
  }

  /** A count that only grows; its name ends in {@code _total}. */
  public synchronized void counter(
      String name, String help, DoubleSupplier count, String... labels) {
    sources.add(count);
    own.add(
        FunctionCounter.builder(dotted(without(name, "total")), count, DoubleSupplier::getAsDouble)
            .description(help)
            .tags(common.and(labels))
            .register(registry));
  }

  /**
   * A histogram; its name ends in {@code _seconds}. Several may feed one of the same name and
   * labels, so it is never removed.
   */
  public void histogram(
      String name,
      String help,
      HistogramBuckets buckets,
      DurationRecorder times,
      String... labels) {
    Timer timer =
        Timer.builder(dotted(name))
            .description(help)
            .serviceLevelObjectives(buckets.bounds())
            .tags(common.and(labels))
            .register(registry);
    times.feed(nanos -> timer.record(nanos, TimeUnit.NANOSECONDS));
  }

  /** Takes the gauges and counters out of the registry. */
  public synchronized void remove() {
    parts.forEach(MeterGroup::remove);
    parts.clear();
    own.forEach(registry::remove);
    own.clear();
    sources.clear();
  }

  /** A constant as the value of a label: {@code session_expired}. */
  public static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  private static @Nullable String unit(String name) {
    return UNITS.stream().filter(unit -> name.endsWith("_" + unit)).findFirst().orElse(null);
  }

  private static String dotted(String name) {
    String unit = unit(name);
    return (unit == null ? name : without(name, unit)).replace('_', '.');
  }

  private static String without(String name, String end) {
    if (!name.endsWith("_" + end)) {
      throw new IllegalArgumentException(name + " does not end in _" + end);
    }
    return name.substring(0, name.length() - end.length() - 1);
  }
}
