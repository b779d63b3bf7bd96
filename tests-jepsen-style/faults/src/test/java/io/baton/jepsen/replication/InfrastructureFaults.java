package io.baton.jepsen.replication;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.replication.RandomFault.Effect;
import io.baton.jepsen.replication.RandomFault.Injected;
import io.baton.jepsen.replication.RandomFault.Victim;
import io.baton.jepsen.server.Server;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** The random faults of processes and of the network. */
enum InfrastructureFaults {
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
  KILL_ALL_COORDINATORS;

  static List<RandomFault> of(DatabaseCluster cluster, Random random) {
    return Stream.of(values())
        .map(kind ->
            new RandomFault(
                kind.name(),
                Victim.ANY,
                kind == KILL_SERVER ? Effect.BRIEF : Effect.LASTING,
                victim -> Injected.until(kind.inject(cluster, victim, random))))
        .toList();
  }

  private FaultRepair inject(DatabaseCluster cluster, Server victim, Random random) {
    List<Server> others = cluster.others(victim);
    List<Machine> coordinators = cluster.manager.coordinators();
    Machine machine = victim.machine();
    return switch (this) {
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
}
