package io.baton.jepsen.replication;

import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.net.FaultRepair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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

  private static final FaultRepair NO_REPAIR = () -> {};

  private final LocalCluster coordinators;
  private final Random random;
  private final Map<Kind, Integer> counts = new TreeMap<>();

  RandomFaults(LocalCluster coordinators, Random random) {
    this.coordinators = coordinators;
    this.random = random;
  }

  /** Returns how often each kind of fault was injected. */
  String summary() {
    return counts.toString();
  }

  @Override
  public Observation run(DatabaseCluster cluster, Machine primary, Machine replica)
      throws InterruptedException {
    for (int waves = 1 + random.nextInt(3); waves > 0; waves--) {
      List<FaultRepair> repairs = new ArrayList<>();
      try {
        for (int faults = 1 + random.nextInt(2); faults > 0; faults--) {
          Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
          Machine victim = pickVictim(cluster);
          cluster.note(kind + " " + victim);
          counts.merge(kind, 1, Integer::sum);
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
  private Machine pickVictim(DatabaseCluster cluster) {
    List<Commit> commits = cluster.writer().history().commits();
    String primary = commits.get(commits.size() - 1).node();
    boolean hitPrimary = random.nextInt(3) > 0;
    List<Machine> choices =
        cluster.machines().stream()
            .filter(machine -> machine.name().equals(primary) == hitPrimary)
            .toList();
    return choices.get(random.nextInt(choices.size()));
  }

  private FaultRepair inject(Kind kind, DatabaseCluster cluster, Machine victim) {
    List<Machine> others = cluster.others(victim);
    List<String> peers = others.stream().map(Machine::address).toList();
    List<String> servers = cluster.manager().coordinatorAddresses();
    return switch (kind) {
      case KILL_SERVER -> {
        victim.killProcess(cluster.database().processName());
        yield NO_REPAIR;
      }
      case KILL_NODE -> killNodes(cluster, List.of(victim));
      case KILL_ALL_NODES -> killNodes(cluster, cluster.machines());
      case FREEZE_NODE -> victim.freeze();
      case ISOLATE_NODE -> victim.cutOff(Stream.concat(peers.stream(), servers.stream()).toList());
      case CUT_NODE_FROM_PEERS -> victim.cutOff(peers);
      case CUT_NODE_FROM_COORDINATORS -> victim.cutOff(servers);
      case STALL_REPLICATION -> {
        Machine other = others.get(random.nextInt(others.size()));
        yield FaultRepair.all(
            List.of(
                FaultProcedures.stall(cluster, victim, other),
                FaultProcedures.stall(cluster, other, victim)));
      }
      case CUT_ALL_FROM_COORDINATORS -> FaultProcedures.cutOffCoordinators(cluster);
      case KILL_COORDINATOR_LEADER ->
          cluster.testbed().killCoordinators(coordinators.leader().stream());
      case KILL_ALL_COORDINATORS ->
          cluster.testbed().killCoordinators(IntStream.range(0, coordinators.size()));
    };
  }

  private static FaultRepair killNodes(DatabaseCluster cluster, List<Machine> machines) {
    List<Machine> running = machines.stream().filter(Machine::isRunning).toList();
    running.forEach(cluster::kill);
    return () -> running.forEach(cluster::start);
  }

  private void sleepUpTo(Duration limit) throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(random.nextLong(limit.toMillis()));
  }
}
