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

/**
 * A storm: a short period with several faults, which may overlap. The start and duration of every
 * fault are chosen at random before the storm begins. Not thread-safe.
 */
final class FaultStorm {
  private static final int FEWEST_FAULTS = 2;
  private static final int MOST_FAULTS = 6;
  private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);

  /** A planned fault, with its times in milliseconds since the start of the storm. */
  private record Planned(Nemesis nemesis, long fromMillis, long untilMillis, long seed) {}

  /** A fault that has been injected. */
  private record Begun(Planned planned, ActiveFault stroke, long nanos) {}

  private final List<Planned> plan = new ArrayList<>();
  private final List<Begun> begun = new ArrayList<>();
  private final List<Begun> settling = new ArrayList<>();
  private final List<String> descriptions = new ArrayList<>();
  private final TestEnvironment scene;
  private final FaultLog log;
  private long beginNanos;

  /** Plans a random storm with the given nemeses. */
  FaultStorm(
      TestEnvironment scene,
      FaultLog log,
      List<Nemesis> kinds,
      long millis,
      SplittableRandom random) {
    this.scene = scene;
    this.log = log;
    int faults = random.nextInt(FEWEST_FAULTS, MOST_FAULTS + 1);
    for (int i = 0; i < faults; i++) {
      long from = random.nextLong(millis * 2 / 3);
      long lasts = 500 + random.nextLong(millis - from - 500);
      Nemesis kind = kinds.get(random.nextInt(kinds.size()));
      plan.add(new Planned(kind, from, from + lasts, random.nextLong()));
    }
    plan.sort(Comparator.comparingLong(Planned::fromMillis));
  }

  /**
   * Runs the storm, and blocks until its last fault has ended. Background faults may still be
   * running (see {@link #settle}).
   */
  void rage() throws InterruptedException {
    beginNanos = System.nanoTime();
    for (Planned next : plan) {
      endUntil(next.fromMillis);
      sleepUntil(next.fromMillis);
      begin(next);
    }
    endUntil(Long.MAX_VALUE);
  }

  /** Waits for the background faults to finish. Call this after the environment has been healed. */
  void settle() {
    settling.forEach(this::end);
  }

  /** Describes the faults that were injected. */
  String words() {
    return String.join(", ", descriptions);
  }

  private void begin(Planned next) throws InterruptedException {
    long nanos = System.nanoTime();
    try {
      ActiveFault stroke = next.nemesis.strike(scene, new SplittableRandom(next.seed));
      Begun fault = new Begun(next, stroke, nanos);
      descriptions.add(next.nemesis.name() + " (" + stroke.detail() + ")");
      log.begun(next.nemesis.name(), stroke.detail(), nanos);
      switch (stroke.extent()) {
        case MOMENT -> end(fault);
        case UNTIL_ENDED -> begun.add(fault);
        case UNTIL_SETTLED -> settling.add(fault);
      }
    } catch (IllegalStateException | UncheckedIOException hindered) {
      // Another fault is already affecting the target.
      log.hindered(next.nemesis.name());
      scene
          .history()
          .add(
              "note",
              nanos,
              Map.of("by", next.nemesis.name(), "says", String.valueOf(hindered.getMessage())));
    }
  }

  /** Ends each fault that is due to end by the given time, at its planned time. */
  private void endUntil(long millis) throws InterruptedException {
    begun.sort(Comparator.comparingLong(fault -> fault.planned.untilMillis));
    while (!begun.isEmpty() && begun.get(0).planned.untilMillis <= millis) {
      Begun fault = begun.remove(0);
      sleepUntil(fault.planned.untilMillis);
      end(fault);
    }
  }

  private void end(Begun fault) {
    fault.stroke.end().run();
    log.ended(fault.planned.nemesis.name(), fault.stroke.detail(), fault.nanos, System.nanoTime());
  }

  private void sleepUntil(long millis) throws InterruptedException {
    long left = beginNanos + millis * MILLI - System.nanoTime();
    if (left > 0) {
      TimeUnit.NANOSECONDS.sleep(left);
    }
  }
}
