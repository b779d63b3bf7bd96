package io.baton.jepsen.replication;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.server.Server;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * One round of random faults: up to three waves of one or two overlapping faults. A wave does not
 * wait for the recovery from the previous one, so it also hits promotions, rewinds and restarts.
 */
final class RandomFaults implements Fault.Procedure {
  private enum Kind {
    KILL_SERVER,
    KILL_NODE,
    KILL_ALL_NODES,
    FREEZE_NODE,
    ISOLATE_NODE,
    CUT_NODE_FROM_PEERS,
    CUT_NODE_FROM_COORDINATORS,
    STALL_REPLICATION,
    CUT_ALL_FROM_COORDINATORS,
    KILL_COORDINATOR_LEADER,
    KILL_ALL_COORDINATORS
  }

  private final Random random;

  RandomFaults(Random random) {
    this.random = random;
  }

  @Override
  public Observation run(DatabaseCluster cluster, Server primary, Server replica)
      throws InterruptedException {
    for (int waves = 1 + random.nextInt(3); waves > 0; waves--) {
      List<FaultRepair> repairs = new ArrayList<>();
      try {
        for (int faults = 1 + random.nextInt(2); faults > 0; faults--) {
          Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
          Server victim = pickVictim(cluster);
          cluster.note(kind + " " + victim);
          repairs.add(inject(kind, cluster, victim));
          sleepUpTo(FailoverManager.TTL.plusSeconds(8));
        }
      } finally {
        cluster.note("repairing");
        FaultRepair.all(repairs).repair();
      }
      sleepUpTo(Duration.ofSeconds(6));
    }
    return Observation.NONE;
  }

  /** Picks the node that acknowledged the latest commit two times out of three. */
  private Server pickVictim(DatabaseCluster cluster) {
    List<Commit> commits = cluster.writer.history().commits();
    String primary = commits.get(commits.size() - 1).node();
    boolean hitPrimary = random.nextInt(3) > 0;
    List<Server> choices =
        cluster.nodes.stream()
            .filter(node -> node.machine().name().equals(primary) == hitPrimary)
            .toList();
    return choices.get(random.nextInt(choices.size()));
  }

  private FaultRepair inject(Kind kind, DatabaseCluster cluster, Server victim) {
    List<Server> others = cluster.others(victim);
    List<Machine> coordinators = cluster.manager.coordinators();
    Machine machine = victim.machine();
    return switch (kind) {
      case KILL_SERVER -> {
        machine.kill(cluster.database.processName);
        yield () -> {};
      }
      case KILL_NODE -> cluster.kill(victim);
      case KILL_ALL_NODES -> FaultRepair.all(cluster.nodes.stream().map(cluster::kill).toList());
      case FREEZE_NODE -> machine.freeze();
      case ISOLATE_NODE -> machine.isolate();
      case CUT_NODE_FROM_PEERS ->
          machine.partitionFrom(others.stream().map(Server::machine).toList());
      case CUT_NODE_FROM_COORDINATORS -> machine.partitionFrom(coordinators);
      case STALL_REPLICATION -> {
        Server other = others.get(random.nextInt(others.size()));
        yield FaultRepair.all(
            List.of(FaultProcedures.stall(victim, other), FaultProcedures.stall(other, victim)));
      }
      case CUT_ALL_FROM_COORDINATORS -> FaultProcedures.cutOffCoordinators(cluster);
      case KILL_COORDINATOR_LEADER ->
          FaultProcedures.killCoordinators(
              cluster,
              cluster.testbed.cluster().leader().stream().mapToObj(coordinators::get).toList());
      case KILL_ALL_COORDINATORS -> FaultProcedures.killCoordinators(cluster, coordinators);
    };
  }

  private void sleepUpTo(Duration limit) throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(random.nextLong(limit.toMillis()));
  }
}
