package io.baton.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Tier;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Verifies the command line. In particular, invalid or ineffective options must be rejected and
 * never result in exit code 0.
 */
final class SimulationMainTest {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--threads 0                    | --threads: must be between 1 and 1000, but was 0",
        "--threads -1                   | --threads: must be between 1 and 1000, but was -1",
        "--seconds 0                    | --seconds: must be positive, but was 0",
        "--minutes -1                   | --minutes: must be positive, but was -1",
        "--hours 0                      | --hours: must be positive and finite, but was 0.0",
        "--hours NaN                    | --hours: must be positive and finite, but was NaN",
        "--hours Infinity               | --hours: must be positive and finite, but was Infinity",
        "--seconds                      | Missing required parameter for option '--seconds'",
        "--seconds soon                 | Invalid value for option '--seconds': 'soon' is not a"
            + " long",
        "--seconds 1 --minutes 1        | --minutes and --seconds cannot be combined",
        "--seed -5                      | --seed: must not be negative, but was -5",
        "--seed 1 --seed 2              | option '--seed' (<seed>) should be specified only once",
        "--seed 1 --threads 2           | --threads has no effect",
        "--trace                        | --trace applies to a single seed",
        "--seed 1 --seconds 1 --trace   | --trace applies to a single seed",
        "--schedule nothing             | --schedule needs a scenario, --only or a single seed",
        "--seed 1 --hours 1 --schedule nothing | --schedule needs a scenario",
        "--stormy --agents-well         | only one scenario is allowed, but --agents-well",
        "--seed 1 --trace --trace       | option '--trace' should be specified only once",
        "--rounds 1001                  | --rounds: must be between 1 and 1000, but was 1001",
        "--only jobs --with locks       | --only cannot be combined with a scenario",
        "--with jobs,calm               | unknown feature calm; choose from modes,locks,",
        "--with jobs --without jobs     | jobs is both required and excluded",
        "--stormy --with jobs           | --with and --without cannot be combined with --stormy",
        "--seed 1 --until-broken        | --until-broken has no effect",
        "--single-fault calm            | unknown single fault calm; choose from [crash/",
        "--single-fault crash --basic   | --single-fault cannot be combined with a scenario",
        "--single-fault all --schedule nothing | --single-fault and --schedule cannot be combined",
        "--calm                         | unknown option --calm",
        "--seed=1                       | unknown option --seed=1",
      })
  void invalidArgumentsAreRejected(String args, String message) {
    assertThat(run(args.split(" "))).isEqualTo(SimulationMain.EXIT_USAGE);
    assertThat(text(err)).contains("invalid arguments: " + message);
  }

  @Test
  void scheduleWithAnUnknownTargetIsRejected() {
    assertThat(run("--seed", "1", "--schedule", "12s crash n9 for 3s"))
        .isEqualTo(SimulationMain.EXIT_USAGE);
    assertThat(text(err)).contains("--schedule: ").contains("n9");
  }

  @Test
  void singleSeedRunsWithTheGivenSchedule() {
    assertThat(run("--basic", "--seed", "1", "--schedule", "12s crash n1 for 3s")).isZero();
    assertThat(text(out))
        .contains("seed 1: 12s crash n1 for 3s")
        .contains("        1  crash")
        .contains("        1  GROUP_CREATED")
        .contains("        0  expiry rejected because of a later renewal")
        .containsPattern("failover rules that never occurred: .*RESTORED")
        .containsPattern("events that never occurred: .*CLUSTER_RESTORED")
        .contains("no invariant violated");
  }

  @Test
  @Tag(Tier.SLOW)
  void seedsRunUntilTheSimulatedHoursAreReached() {
    assertThat(run("--basic", "--seed", "1", "--hours", "0.2", "--threads", "1")).isZero();
    assertThat(text(out)).contains("seeds 1 to 2").contains("2 schedules");
  }

  @Test
  void severalSeedsRunTheGivenScheduleWithExactlyTheGivenFeatures() {
    String options = "--only locks --seed 1 --hours 0.005 --threads 1 --schedule";
    String[] args =
        Stream.concat(Stream.of(options.split(" ")), Stream.of("1s switchover"))
            .toArray(String[]::new);

    assertThat(run(args)).isZero();
    assertThat(text(out)).contains("2 schedules, 2 faults", "2  locks", "0  jobs");
  }

  @Test
  void thePrintedFeaturesSelectTheSameScenarioForAnySeed() {
    for (long seed = 1; seed <= 50; seed++) {
      Scenario drawn =
          SimulationOptions.parse("--with", "jobs", "--without", "zones").scenarios().apply(seed);

      assertThat(drawn.features()).contains(Feature.JOBS).doesNotContain(Feature.ZONES);
      assertThat(SimulationOptions.parse(drawn.toString().split(" ")).scenarios().apply(0))
          .isEqualTo(drawn);
    }
  }

  @Test
  void thePrintedCommandSelectsTheSameSingleFault() {
    Scenario drawn = SimulationOptions.parse("--single-fault", "crash").scenarios().apply(2);

    assertThat(drawn).hasToString("--single-fault crash/sharded");
    assertThat(SimulationOptions.parse(drawn.toString().split(" ")).scenarios().apply(0))
        .isEqualTo(drawn);
  }

  private int run(String... args) {
    return SimulationMain.run(print(out), print(err), args);
  }

  private static PrintStream print(ByteArrayOutputStream to) {
    return new PrintStream(to, true, StandardCharsets.UTF_8);
  }

  private static String text(ByteArrayOutputStream output) {
    return output.toString(StandardCharsets.UTF_8);
  }
}
