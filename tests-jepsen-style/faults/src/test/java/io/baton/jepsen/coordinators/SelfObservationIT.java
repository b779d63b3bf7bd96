package io.baton.jepsen.coordinators;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that real coordinators list their own faults, without {@code baton doctor}. */
@Tag(Tier.SOAK)
@Tag(Area.COORDINATORS)
@Requires(Need.C_COMPILER)
@WithTestbed
final class SelfObservationIT {
  @Test
  void aWrongClockADifferentSettingAndARestoreAloneAreListed(Testbed testbed) throws Exception {
    testbed.machine("n2").withShim();
    LocalCluster cluster = testbed.prepareCluster(ClusterPlan.of(3));
    cluster.configure(2, List.of("--timing.election-timeout=400ms..800ms"));
    cluster.startAll();
    cluster.awaitServing();
    ProblemList problems = new ProblemList(testbed);
    problems.awaitProblem("settings-differ timing.election-timeout");
    testbed.shell().awaitStatusOk();

    FaultRepair clock = testbed.machine("n2").shiftClock(Duration.ofSeconds(5));
    problems.awaitProblem("clock-offset n2");
    clock.repair();
    problems.awaitNone("clock-");

    for (int i = 0; i < cluster.size(); i++) {
      cluster.kill9(i);
    }
    OperatorShell.at(cluster, 0)
        .run("baton recover --config baton.yaml --to recovered.backup --alone --yes");
    cluster.start(0);
    cluster.awaitServing(0, Duration.ofMinutes(2));

    assertThat(testbed.shell().run("baton status --check --timeout 1m || echo exit=$?"))
        .contains("n1 is the only voter left", "exit=10");
  }
}
