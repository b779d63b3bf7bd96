package io.baton.jepsen.torture;

import io.baton.jepsen.environment.TestEnvironment;
import io.baton.jepsen.nemesis.ActiveFault;
import io.baton.jepsen.nemesis.Nemesis;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;

/**
 * A storm: a short period with several faults, which may overlap. The start and duration of every
 * fault are chosen at random before the storm begins. Not thread-safe.
 */
final class FaultStorm {
  private static final int MIN_FAULTS = 2;
  private static final int MAX_FAULTS = 6;
  private static final long POLL_INTERVAL_MILLIS = 100;
  private static final long NANOS_PER_MILLI = TimeUnit.MILLISECONDS.toNanos(1);

  /** A planned fault, with its times in milliseconds since the start of the storm. */
  private record PlannedFault(Nemesis nemesis, long fromMillis, long untilMillis, long seed) {}

  /** A fault that has been injected. */
  private record RunningFault(PlannedFault planned, ActiveFault active, long nanos) {}

  private final List<PlannedFault> plan = new ArrayList<>();
  private final List<RunningFault> running = new ArrayList<>();
  private final List<RunningFault> settling = new ArrayList<>();
  private final List<String> descriptions = new ArrayList<>();
  private final TestEnvironment env;
  private final FaultLog log;
  private long startNanos;

  /** Creates a storm without faults. */
  FaultStorm(TestEnvironment env, FaultLog log) {
    this.env = env;
    this.log = log;
  }

  /** Plans a random storm with nemeses from the deck. */
  FaultStorm(
      TestEnvironment env, FaultLog log, NemesisDeck deck, long millis, SplittableRandom random) {
    this(env, log);
    int faults = random.nextInt(MIN_FAULTS, MAX_FAULTS + 1);
    for (int i = 0; i < faults; i++) {
      long from = random.nextLong(millis * 2 / 3);
      long duration = 500 + random.nextLong(millis - from - 500);
      Nemesis kind = deck.draw(random);
      plan.add(new PlannedFault(kind, from, from + duration, random.nextLong()));
    }
    plan.sort(Comparator.comparingLong(PlannedFault::fromMillis));
  }

  /** Adds a fault at the very start, when no other fault can prevent its injection. */
  void openWith(Nemesis nemesis, long millis, long seed) {
    plan.add(0, new PlannedFault(nemesis, 0, millis, seed));
  }

  /** Adds a fault that lasts from the given time to the end of the storm. */
  void closeWith(Nemesis nemesis, long fromMillis, long millis, long seed) {
    plan.add(new PlannedFault(nemesis, fromMillis, millis, seed));
    plan.sort(Comparator.comparingLong(PlannedFault::fromMillis));
  }

  /**
   * Runs the storm, and blocks until its last fault has ended. Background faults may still be
   * running (see {@link #awaitBackgroundFaults}).
   */
  void run() throws InterruptedException {
    startNanos = System.nanoTime();
    for (PlannedFault next : plan) {
      endUntil(next.fromMillis);
      sleepUntil(next.fromMillis);
      begin(next);
    }
    endUntil(Long.MAX_VALUE);
  }

  /**
   * Injects faults together in place of the plan, and ends them when the condition holds.
   *
   * @param isOver receives the number of faults that could be injected
   */
  void runAlone(List<Nemesis> nemeses, SplittableRandom random, IntPredicate isOver)
      throws InterruptedException {
    startNanos = System.nanoTime();
    for (Nemesis each : nemeses) {
      begin(new PlannedFault(each, 0, 0, random.nextLong()));
    }
    while (!running.isEmpty() && !isOver.test(running.size())) {
      TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MILLIS);
    }
    endUntil(Long.MAX_VALUE);
  }

  /** Waits for the background faults to finish. Call this after the environment has been healed. */
  void awaitBackgroundFaults() {
    settling.forEach(this::end);
  }

  /** Describes the faults that were injected. */
  String describe() {
    return String.join(", ", descriptions);
  }

  private void begin(PlannedFault next) throws InterruptedException {
    long nanos = System.nanoTime();
    try {
      ActiveFault active = next.nemesis.inject(env, new SplittableRandom(next.seed));
      RunningFault fault = new RunningFault(next, active, nanos);
      descriptions.add(next.nemesis.name() + " (" + active.detail() + ")");
      log.recordStart(next.nemesis.name(), active.detail(), nanos);
      switch (active.extent()) {
        case MOMENT -> end(fault);
        case UNTIL_ENDED -> running.add(fault);
        case UNTIL_SETTLED -> settling.add(fault);
      }
    } catch (IllegalStateException | UncheckedIOException e) {
      // Another fault is already affecting the target.
      log.recordFailedAttempt(next.nemesis.name());
      env.history()
          .add(
              "note",
              nanos,
              Map.of("by", next.nemesis.name(), "says", String.valueOf(e.getMessage())));
    }
  }

  /** Ends each fault that is due to end by the given time, at its planned time. */
  private void endUntil(long millis) throws InterruptedException {
    running.sort(Comparator.comparingLong(fault -> fault.planned.untilMillis));
    while (!running.isEmpty() && running.get(0).planned.untilMillis <= millis) {
      RunningFault fault = running.remove(0);
      sleepUntil(fault.planned.untilMillis);
      end(fault);
    }
  }

  private void end(RunningFault fault) {
    fault.active.end().run();
    log.recordEnd(
        fault.planned.nemesis.name(), fault.active.detail(), fault.nanos, System.nanoTime());
  }

  private void sleepUntil(long millis) throws InterruptedException {
    long left = startNanos + millis * NANOS_PER_MILLI - System.nanoTime();
    if (left > 0) {
      TimeUnit.NANOSECONDS.sleep(left);
    }
  }
}
