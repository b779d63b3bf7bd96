package io.baton.simulation.fault;

import io.baton.simulation.Feature;
import io.baton.simulation.Scenario;
import io.baton.simulation.single.SingleFault;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * A list of faults, ordered by time. Its one-line text form, such as {@code 12.5s crash n1 for 3s;
 * 14s switchover}, can be parsed to reproduce a run.
 */
public record FaultSchedule(List<TimedFault> faults) {
  /** The time between the end of the last fault and the repair of any remaining damage. */
  private static final long AFTERMATH_MILLIS = 10_000;

  /** The state of the random generator for seed 1. It differs from the cluster's generator. */
  private static final long FIRST_STREAM = 0x9E3779B97F4A7C15L;

  /**
   * The distance between the states of consecutive seeds. It must be unrelated to the step of
   * {@link SplittableRandom}, or each seed would repeat the faults of its neighbors.
   */
  private static final long STREAM_DISTANCE = 0xD1342543DE82EF95L;

  /** The text form of a schedule without faults. */
  private static final String NOTHING = "nothing";

  public FaultSchedule {
    faults = faults.stream().sorted(Comparator.comparingLong(TimedFault::atMillis)).toList();
  }

  /** A fault and its time since the start of the run. */
  record TimedFault(long atMillis, Fault fault) {
    @Override
    public String toString() {
      return seconds(atMillis) + " " + fault;
    }
  }

  /**
   * Generates a schedule from a seed. Some faults are placed close together, because overlapping
   * faults expose more bugs.
   */
  public static FaultSchedule generate(Scenario scenario, long seed, long millis) {
    SingleFault single = scenario.singleFault();
    if (single != null) {
      return single.schedule(seed);
    }
    SplittableRandom random = new SplittableRandom(FIRST_STREAM + (seed - 1) * STREAM_DISTANCE);
    List<Fault.Kind> kinds = scenario.mix().kinds();
    List<TimedFault> generated = new ArrayList<>();
    double mean = scenario.setup().meanFaultMillis();
    boolean oneAtATime = !scenario.hasAgentFaults();
    long until =
        scenario.has(Feature.FAILING_WORK) ? millis / (1 + FailingWork.CALM_FACTOR) : millis;
    double at = 0;
    while (true) {
      boolean overlapping = !generated.isEmpty() && !oneAtATime && random.nextInt(6) == 0;
      at += overlapping ? random.nextInt(1_500) : 0.4 * mean + 1.6 * mean * random.nextDouble();
      if (at >= until) {
        return new FaultSchedule(generated);
      }
      Fault.Kind kind = kinds.get(random.nextInt(kinds.size()));
      Fault fault = Fault.of(kind, scenario, random.nextInt(1 << 16), 20 + random.nextInt(1_000));
      generated.add(new TimedFault((long) at, fault));
      if (oneAtATime) {
        at += fault.durationMillis();
      }
    }
  }

  public FaultSchedule delayedBy(long millis) {
    return new FaultSchedule(
        faults.stream().map(each -> new TimedFault(each.atMillis + millis, each.fault)).toList());
  }

  /** Returns the time at which the fault phase of the run ends. */
  public long endMillis() {
    long end = 0;
    for (TimedFault each : faults) {
      end = Math.max(end, each.atMillis + each.fault.durationMillis());
    }
    return end + AFTERMATH_MILLIS;
  }

  /** Parses the format of {@link #toString}. */
  public static FaultSchedule parse(String text) {
    if (text.trim().equals(NOTHING)) {
      return new FaultSchedule(List.of());
    }
    List<TimedFault> parsed = new ArrayList<>();
    for (String part : text.split(";", -1)) {
      parsed.add(FaultParser.parse(part));
    }
    return new FaultSchedule(parsed);
  }

  /**
   * Validates the faults against a scenario and returns this schedule.
   *
   * @throws IllegalArgumentException if the scenario does not support a fault's kind or target
   */
  public FaultSchedule validate(Scenario scenario) {
    faults.forEach(each -> FaultValidation.check(each.fault, scenario));
    return this;
  }

  static String seconds(long millis) {
    return BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString() + "s";
  }

  @Override
  public String toString() {
    return faults.isEmpty()
        ? NOTHING
        : faults.stream().map(TimedFault::toString).collect(Collectors.joining("; "));
  }
}
