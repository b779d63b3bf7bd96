package io.baton.simulation;

import io.baton.simulation.invariant.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs consecutive seeds on several threads until a time limit is reached, and collects their
 * failures. Each run uses a single thread.
 */
final class SeedRunner {
  private final LongFunction<Simulation.RunResult> simulation;
  private final long firstSeed;
  private final AtomicLong nextSeed;
  private final long deadline;
  private final double hours;
  private final Totals totals = new Totals();
  private boolean untilBroken;
  private @Nullable RuntimeException fatal;

  /** The combined results of all runs. */
  static final class Totals {
    private final Coverage coverage = new Coverage();
    private final SeedFailures failures = new SeedFailures();
    private long runs;
    private long millis;
    private long steps;
    private long lastSeed;

    Coverage coverage() {
      return coverage;
    }

    SeedFailures failures() {
      return failures;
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

  /** Makes the runner start no more seeds after the first failure. */
  synchronized void stopAtFirstFailure() {
    untilBroken = true;
  }

  /** Runs the seeds and returns the totals, which include the failures. */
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
      if (fatal != null) {
        throw fatal;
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
      } catch (Violation e) {
        addFailed(seed, failures -> failures.add(e));
      } catch (SimulationFailure e) {
        addFailed(seed, failures -> failures.add(e));
      } catch (RuntimeException | Error e) {
        abort(new IllegalStateException("cannot run seed " + seed, e));
      }
    }
  }

  private synchronized boolean shouldContinue() {
    return fatal == null
        && !(untilBroken && totals.failures.count() > 0)
        && System.nanoTime() - deadline < 0
        && totals.hours() < hours;
  }

  private synchronized void add(long seed, Simulation.RunResult result) {
    totals.coverage.add(result.coverage());
    totals.runs++;
    totals.millis += result.millis();
    totals.steps += result.steps();
    totals.lastSeed = Math.max(totals.lastSeed, seed);
  }

  /** A failed run counts in full, so that the limit on hours is reached even if all runs fail. */
  private synchronized void addFailed(long seed, Consumer<SeedFailures> record) {
    record.accept(totals.failures);
    add(seed, new Simulation.RunResult(new Coverage(), Simulation.RUN_MILLIS, 0));
  }

  private synchronized void abort(RuntimeException e) {
    fatal = e;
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
        result.failures.count() == 0
            ? "no invariant violated"
            : result.failures.count() + " failed",
        result.hours(),
        nanos / 1e9,
        result.hours() / minutes);
  }
}
