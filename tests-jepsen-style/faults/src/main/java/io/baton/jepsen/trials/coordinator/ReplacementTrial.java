package io.baton.jepsen.trials.coordinator;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.trials.Experiment;
import io.baton.jepsen.trials.TrialCluster;
import io.baton.jepsen.trials.TrialLog;
import io.baton.jepsen.trials.TrialOptions;
import io.baton.jepsen.trials.load.SteadyFleet;
import io.baton.jepsen.trials.load.WriteGapProbe;
import io.grpc.ConnectivityState;
import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Replaces every coordinator, if possible while it is the leader. The agents are configured with
 * the original three endpoints only.
 */
public final class ReplacementTrial implements Experiment {
  private static final int AGENTS = 1_000;

  @Override
  public int run(TrialOptions options, PrintStream out) throws InterruptedException {
    TrialLog log = new TrialLog(out);
    try (LocalCluster cluster = LocalCluster.started(ClusterPlan.of(3));
        SteadyFleet fleet = new SteadyFleet(AGENTS, cluster.endpoints(), log)) {
      Deque<Integer> old = new ArrayDeque<>(List.of(0, 1, 2));
      List<Integer> fresh = List.of(cluster.plan(), cluster.plan(), cluster.plan());
      try (WriteGapProbe writes = new WriteGapProbe(cluster.endpoints(), "written", log)) {
        for (int next : fresh) {
          int leader = cluster.awaitLeader(TrialCluster.TIMEOUT);
          int leaving = old.remove(leader) ? leader : old.remove();
          replace(cluster, leaving, next);
          fleet.checkRolesUnchanged(
              cluster.id(leaving)
                  + (leaving == leader ? ", the leader," : "")
                  + " replaced by "
                  + cluster.id(next),
              writes);
        }
      }
      if (log.violationCount() > 0) {
        cluster.keepFiles();
        out.println("logs are in " + cluster.directory());
      }
    }
    return log.finish("replaced");
  }

  /** Replaces one coordinator with the commands from the manual. */
  static void replace(LocalCluster cluster, int old, int fresh) throws InterruptedException {
    cluster.start(fresh);
    Await.until(
        "the port of " + cluster.id(fresh),
        TrialCluster.TIMEOUT,
        () -> cluster.channel(fresh).getState(true) == ConnectivityState.READY);
    OperatorShell shell = OperatorShell.of(cluster);
    shell.run(
        shell
            .lines("operations/disaster-recovery.md", "Replacing a coordinator")
            .replace("n1 n4", cluster.id(old) + " " + cluster.id(fresh))
            .replace("10.0.0.4:7000", cluster.apiAddress(fresh))
            .replace("10.0.0.4:7001", cluster.advertisedHttpAddress(fresh))
            .replace("10.0.0.4:7002", cluster.raftAddress(fresh)));
    cluster.kill9(old);
  }
}
