package io.baton.simulation;

import io.baton.simulation.fault.FaultSchedule;
import io.baton.simulation.invariant.Violation;
import java.io.PrintStream;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.ParameterException;

/**
 * The entry point of {@code scripts/simulate}. Runs either a single seed, or consecutive seeds
 * until a time limit is reached.
 */
public final class SimulationMain {
  static final int EXIT_VIOLATION = 1;
  static final int EXIT_USAGE = 2;
  static final int EXIT_CRASH = 3;

  private static final long DEFAULT_LIMIT_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final long NO_LIMIT_NANOS = Long.MAX_VALUE / 2;

  private final SimulationOptions options;
  private final PrintStream out;
  private final PrintStream err;

  private SimulationMain(SimulationOptions options, PrintStream out, PrintStream err) {
    this.options = options;
    this.out = out;
    this.err = err;
  }

  /**
   * Exits with code 1 if an invariant is violated, 2 on a usage error, and 3 on an unexpected
   * exception.
   */
  public static void main(String[] args) {
    System.exit(run(System.out, System.err, args));
  }

  static int run(PrintStream out, PrintStream err, String... args) {
    SimulationOptions options;
    try {
      options = SimulationOptions.parse(args);
    } catch (IllegalArgumentException | ParameterException e) {
      err.println("invalid arguments: " + e.getMessage() + " (see --help)");
      return EXIT_USAGE;
    }
    try {
      return new SimulationMain(options, out, err).simulate();
    } catch (Violation violation) {
      err.println(violation.getMessage());
      return EXIT_VIOLATION;
    } catch (RuntimeException | InterruptedException | Error e) {
      e.printStackTrace(err);
      return EXIT_CRASH;
    }
  }

  private int simulate() throws InterruptedException {
    Long seed = options.seed();
    if (seed != null && options.one()) {
      runSingleSeed(seed);
      return 0;
    }
    return runSeeds(seed != null ? seed : System.currentTimeMillis() * 1_000);
  }

  private void runSingleSeed(long seed) {
    Scenario scenario = options.scenarios().apply(seed);
    FaultSchedule schedule = options.scheduleOf(scenario, seed);
    out.println("scenario: " + scenario);
    out.println("seed " + seed + ": " + schedule);
    SimulationTrace trace =
        options.trace()
            ? (at, source, message) -> out.printf("%10.3f %-8s %s%n", at / 1e9, source, message)
            : SimulationTrace.OFF;
    Simulation.RunResult result = Simulation.run(scenario, seed, schedule, trace);
    out.print(result.coverage());
    out.printf("%d steps, no invariant violated%n", result.steps());
  }

  private Simulation.RunResult runQuietly(long seed) {
    Scenario scenario = options.scenarios().apply(seed);
    return Simulation.run(scenario, seed, options.scheduleOf(scenario, seed), SimulationTrace.OFF);
  }

  private int runSeeds(long firstSeed) throws InterruptedException {
    Double hours = options.hours();
    Long nanos = options.nanos();
    long limit = nanos != null ? nanos : hours != null ? NO_LIMIT_NANOS : DEFAULT_LIMIT_NANOS;
    long start = System.nanoTime();
    SeedRunner runner =
        new SeedRunner(
            this::runQuietly, firstSeed, limit, hours != null ? hours : Double.MAX_VALUE);
    if (options.untilBroken()) {
      runner.stopAtFirstFailure();
    }
    SeedRunner.Totals totals = runner.run(options.threads());
    out.print(totals.coverage());
    out.print(runner.report(totals, System.nanoTime() - start));
    SeedFailures failures = totals.failures();
    failures.crashes().forEach(crash -> crash.printStackTrace(err));
    err.print(failures);
    if (!failures.crashes().isEmpty()) {
      return EXIT_CRASH;
    }
    return failures.count() == 0 ? 0 : EXIT_VIOLATION;
  }
}
