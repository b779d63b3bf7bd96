package io.baton.jepsen.clients;

import io.baton.jepsen.clients.WorkLog.Line;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.supervised.ProcessFault.Effect;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The guide's setup of gunicorn. {@link RandomFaultsIT} has all programs and all faults. */
@Tag(Tier.GATE)
@Tag(Area.PROGRAMS)
@Requires({Need.NAMESPACES, Need.PYTHON_SERVICES})
@WithTestbed
final class GunicornIT {
  @Test
  void oneOfEightWorkersWorksThroughSwitchoversReloadsAndAnOutage(Testbed testbed)
      throws Exception {
    LocalCluster cluster = testbed.startCluster(1);
    ProgramGroup group = new ProgramGroup(testbed, Program.GUNICORN_PRELOAD);
    group.awaitWork();
    testbed.shell().awaitStatusOk();

    MemberFault.SWITCHOVER.run(testbed, group);
    MemberFault.RELOAD.run(testbed, group);
    MemberFault.WORKER_WITH_CHILD_KILLED.run(testbed, group);
    MemberFault.SWITCHOVER.run(testbed, group);
    Line holder = group.awaitHolder(false).line();
    CoordinatorOutage.run(cluster, Effect.FROZEN, List.of(group));
    group
        .log()
        .awaitNext(
            "another worker, because of --max-requests",
            line -> line.isRole() && line.pid() != holder.pid());

    group.assertNoViolations();
  }
}
