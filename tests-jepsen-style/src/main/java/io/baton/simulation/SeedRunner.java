package io.baton.simulation;

import io.baton.simulation.invariant.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs consecutive seeds on several threads until a time limit is reached or a run fails. Each run uses a single thread.
 */
final class SeedRunner {
  private final LongFunction<Simulation.Played> game;
  private final long first;
  private final AtomicLong next;
  private final long deadline;
  private final double hours;
  private final Totals totals = new Totals();
  private @Nullable RuntimeException failure;

  /**
   * The combined results of all runs.
   */
  static final class Totals {
    private final Coverage coverage = new Coverage();
    private long runs;
    private long millis;
    private long steps;
    private long last;

    Coverage coverage() {
      return coverage;
    }

    long runs() {
      return runs;
    }

    long steps() {
      return steps;
    }

    long last() {
      return last;
    }

    double hours() {
      return millis / 3_600_000.0;
    }
  }

  /**
   * Creates a runner that stops after {@code nanos} of real time or {@code hours} of simulated time, whichever comes first.
   * @param first the first seed; later runs use consecutive seeds
   */
  SeedRunner(Scenario scenario, long first, long nanos, double hours) {
    this(seed -> Simulation.play(scenario, seed, SimulationTrace.OFF), first, nanos, hours);
  }

  SeedRunner(LongFunction<Simulation.Played> game, long first, long nanos, double hours) {
    this.game = game;
    this.first = first;
    this.next = new AtomicLong(first);
    this.deadline = System.nanoTime() + nanos;
    this.hours = hours;
    this.totals.last = first - 1;
  }

  /**
   * Runs the seeds and returns the totals. If a run fails, rethrows the first {@link Violation} or {@link SimulationFailure}.
   */
  Totals play(int threads) throws InterruptedException {
    List<Thread> all = new ArrayList<>();
    for (int i = 0; i < threads; i++) {
      Thread thread = new Thread(this::playOn, "player-" + i);
      all.add(thread);
      thread.start();
    }
    for (Thread thread : all) {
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

  private void playOn() {
    while (goesOn()) {
      long seed = next.getAndIncrement();
      try {
        add(seed, game.apply(seed));
      } catch (Violation | SimulationFailure e) {
        fail(e);
      } catch (RuntimeException | Error e) {
        fail(new IllegalStateException("cannot run seed " + seed, e));
      }
    }
  }

  private synchronized boolean goesOn() {
    return failure == null && System.nanoTime() - deadline < 0 && totals.hours() < hours;
  }

  private synchronized void add(long seed, Simulation.Played played) {
    totals.coverage.add(played.coverage());
    totals.runs++;
    totals.millis += played.millis();
    totals.steps += played.steps();
    totals.last = Math.max(totals.last, seed);
  }

  private synchronized void fail(RuntimeException e) {
    if (failure == null) {
      failure = e;
    }
  }

  /**
   * Formats the summary statistics of all runs.
   */
  String report(Totals played, long nanos) {
    double minutes = nanos / (double) TimeUnit.MINUTES.toNanos(1);
    return String.format(
        "seeds %d to %d%n%d schedules, %d faults, %d steps, no invariant violated%n%.1f simulated cluster-hours in %.1f s: %.0f hours per minute%n",
        first,
        played.last,
        played.runs,
        played.coverage.faults(),
        played.steps,
        played.hours(),
        nanos / 1e9,
        played.hours() / minutes);
  }
}
