package io.baton.jepsen.coordinators;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Blocks the path between the two followers, which only the next leader would need. */
@Timeout(600)
@Tag(Tier.SOAK)
@Tag(Area.COORDINATORS)
@Requires(Need.NAMESPACES)
@WithTestbed
final class PeerPathsIT {
  @Test
  void aBrokenPathBetweenFollowersIsAProblemUntilItIsRepaired(Testbed testbed) throws Exception {
    testbed.startCluster(3);
    Coordinators.makeLeader(testbed, "n1");
    ProblemList problems = new ProblemList(testbed);

    FaultRepair partition = testbed.machine("n2").partitionFrom(List.of(testbed.machine("n3")));

    assertThat(problems.awaitProblem("peer-unreachable n3").text()).startsWith("n2 cannot reach");
    assertThat(problems.awaitProblem("peer-unreachable n2").text()).startsWith("n3 cannot reach");
    assertThat(
            testbed
                .shell()
                .run("baton status --check --ignore insecure --timeout 1m || echo exit=$?"))
        .contains("exit=10");
    assertThat(testbed.shell().run("baton doctor --timeout 20s || true"))
        .containsOnlyOnce("Raft port of n3");

    partition.repair();
    problems.awaitNone("peer-unreachable");
  }
}
