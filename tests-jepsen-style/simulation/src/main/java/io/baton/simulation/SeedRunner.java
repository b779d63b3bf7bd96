package io.baton.simulation;

import io.baton.simulation.invariant.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs consecutive seeds on several threads until a time limit is reached or a run fails. Each run
 * uses a single thread.
 */
final class SeedRunner {
  private final LongFunction<Simulation.RunResult> simulation;
  private final long firstSeed;
  private final AtomicLong nextSeed;
  private final long deadline;
  private final double hours;
  private final Totals totals = new Totals();
  private @Nullable RuntimeException failure;

  /** The combined results of all runs. */
  static final class Totals {
    private final Coverage coverage = new Coverage();
    private long runs;
    private long millis;
    private long steps;
    private long lastSeed;

    Coverage coverage() {
      return coverage;
    }

    long runs() {
      return runs;
    }

    long steps() {
      return steps;
    }

    long lastSeed() {
      return lastSeed;
    }

    double hours() {
      return millis / 3_600_000.0;
    }
  }

  /**
   * Creates a runner that stops after {@code nanos} of real time or {@code hours} of simulated
   * time, whichever comes first.
   *
   * @param firstSeed the first seed; later runs use consecutive seeds
   */
  SeedRunner(
      LongFunction<Simulation.RunResult> simulation, long firstSeed, long nanos, double hours) {
    this.simulation = simulation;
    this.firstSeed = firstSeed;
    this.nextSeed = new AtomicLong(firstSeed);
    this.deadline = System.nanoTime() + nanos;
    this.hours = hours;
    this.totals.lastSeed = firstSeed - 1;
  }

  /**
   * Runs the seeds and returns the totals. If a run fails, rethrows the first {@link Violation} or
   * {@link SimulationFailure}.
   */
  Totals run(int threads) throws InterruptedException {
    List<Thread> workers = new ArrayList<>();
    for (int i = 0; i < threads; i++) {
      Thread thread = new Thread(this::runSeeds, "player-" + i);
      workers.add(thread);
      thread.start();
    }
    for (Thread thread : workers) {
      thread.join();
    }
    synchronized (this) {
      if (failure != null) {
        throw failure;
      } else if (totals.runs == 0) {
        throw new IllegalStateException("no schedule was run");
      }
      return totals;
    }
  }

  private void runSeeds() {
    while (shouldContinue()) {
      long seed = nextSeed.getAndIncrement();
      try {
        add(seed, simulation.apply(seed));
      } catch (Violation | SimulationFailure e) {
        fail(e);
      } catch (RuntimeException | Error e) {
        fail(new IllegalStateException("cannot run seed " + seed, e));
      }
    }
  }

  private synchronized boolean shouldContinue() {
    return failure == null && System.nanoTime() - deadline < 0 && totals.hours() < hours;
  }

  private synchronized void add(long seed, Simulation.RunResult result) {
    totals.coverage.add(result.coverage());
    totals.runs++;
    totals.millis += result.millis();
    totals.steps += result.steps();
    totals.lastSeed = Math.max(totals.lastSeed, seed);
  }

  private synchronized void fail(RuntimeException e) {
    if (failure == null) {
      failure = e;
    }
  }

  /** Formats the summary statistics of all runs. */
  String report(Totals result, long nanos) {
    double minutes = nanos / (double) TimeUnit.MINUTES.toNanos(1);
    return String.format(
        "seeds %d to %d%n%d schedules, %d faults, %d steps, %s%n%.1f simulated"
            + " cluster-hours in %.1f s: %.0f hours per minute%n",
        firstSeed,
        result.lastSeed,
        result.runs,
        result.coverage.faults(),
        result.steps,
        result.coverage.knownViolations().verdict(),
        result.hours(),
        nanos / 1e9,
        result.hours() / minutes);
  }
}
