package io.baton.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.simulation.fault.FaultSchedule;
import io.baton.simulation.platform.SimScheduler;
import io.baton.testing.Tier;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the faults that extensions must outlast, and the sequences in which they once failed. */
@Tag(Tier.SLOW)
final class ExtensionsTest {
  private static final Scenario SCENARIO =
      new Scenario("", Scenario.STANDARD.setup(), Set.of(Feature.LOCKS, Feature.GRAY_FAILURES), 0);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "stall-disks * for 20s",
        "freeze-disks * for 45s",
        "slow-disks * for 20s",
        "pause leader for 5s",
        "cut-link holder>leader for 20s"
      })
  void holdersOutlastAFaultAtTheShortestTtl(String fault) {
    Coverage coverage =
        Scripts.runUntil(SCENARIO, "2s ttl to 1s; 15s " + fault, CoverageCase.EXTENDED);

    assertThat(coverage.count(CoverageCase.ENDED_AT_DEADLINE)).isZero();
  }

  @Test
  void holdersReplaceConnectionsThatAreDroppedDuringAStall() {
    String round = "#0s stall-disks * for 6s; #1s pause leader for 5s; #2.#s drop holder";
    String schedule =
        IntStream.rangeClosed(1, 8)
            .mapToObj(i -> round.replace("#", Integer.toString(i)))
            .collect(Collectors.joining(";"));

    Scripts.runUntil(
        Scenario.mixed(Set.of(Feature.GRAY_FAILURES)), schedule, CoverageCase.EXTENDED);
  }

  @Test
  void aRestoredClusterExtendsNoTicketOfTheLostOne() {
    Scenario scenario = Scenario.mixed(Set.of(Feature.RESTORES, Feature.GRAY_FAILURES));

    Scripts.runUntil(
        scenario,
        "65s unplug agents-* for 1.2s; 65s restore for 0.1s",
        CoverageCase.ASKED_AFTER_RESTORE);
  }

  @Test
  void aCleanHandoverLeavesTheTicketForTheSessionsLocksValid() {
    assertThat(LongStream.rangeClosed(1, 10).anyMatch(ExtensionsTest::extendsLockAfterHandover))
        .isTrue();
  }

  private static boolean extendsLockAfterHandover(long seed) {
    AtomicReference<SimulatedCluster> cluster = new AtomicReference<>();
    SimulationTrace stallAfterHandover =
        (at, source, message) -> {
          if (message.equals(CoverageCase.HANDED_OVER.toString())) {
            Objects.requireNonNull(cluster.get())
                .coordinators()
                .forEach(each -> each.disk().stall(4 * SimScheduler.SECOND));
          }
        };
    SimulatedCluster run = new SimulatedCluster(SCENARIO, seed, stallAfterHandover);
    cluster.set(run);

    run.run(
        FaultSchedule.parse(
            IntStream.rangeClosed(1, 15)
                .mapToObj(i -> 8 * i + "s switchover")
                .collect(Collectors.joining(";"))));

    return run.coverage().count(CoverageCase.ASKED_FOR_LOCK) > 0;
  }
}
