package io.baton.jepsen.jobs;

import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.net.TestNetwork;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Injects the trial's faults. Each machine has the name and the index of its coordinator. */
record JobNemesis(
    LocalCluster cluster, TestNetwork network, List<JobMachine> machines, RunDatabase database) {
  private static final Duration LEADER_TIMEOUT = Duration.ofMinutes(1);
  private static final Duration RUN_TIMEOUT = Duration.ofSeconds(3);

  /** The faults, in the order of injection. */
  enum Fault {
    FREEZE_INSTANCES,
    KILL_INSTANCES,
    PARTITION_LEADER,
    KILL_ALL_INSTANCES,
    KILL_LEADER,
    PARTITION_MACHINE,
    FREEZE_LEADER,
    PARTITION_MACHINE_AND_DATABASE,
    KILL_ALL_COORDINATORS
  }

  /** Returns the machines to hit. A fault of one machine waits briefly for a run of that kind. */
  List<JobMachine> victims(Fault fault, JobKind kind) throws InterruptedException, SQLException {
    return switch (fault) {
      case KILL_ALL_INSTANCES, KILL_ALL_COORDINATORS -> machines;
      case KILL_LEADER, FREEZE_LEADER, PARTITION_LEADER ->
          List.of(machines.get(cluster.awaitLeader(LEADER_TIMEOUT)));
      case KILL_INSTANCES, FREEZE_INSTANCES, PARTITION_MACHINE, PARTITION_MACHINE_AND_DATABASE ->
          List.of(busyMachine(kind));
    };
  }

  FaultRepair inject(Fault fault, JobMachine machine) {
    int index = machines.indexOf(machine);
    return switch (fault) {
      case KILL_INSTANCES, KILL_ALL_INSTANCES -> machine.kill();
      case FREEZE_INSTANCES -> machine.freeze();
      case PARTITION_MACHINE, PARTITION_LEADER -> partition(machine);
      case PARTITION_MACHINE_AND_DATABASE ->
          FaultRepair.all(List.of(machine.cutDatabase(), partition(machine)));
      case FREEZE_LEADER -> FaultRepair.once(cluster.freeze(index)::release);
      case KILL_LEADER, KILL_ALL_COORDINATORS -> {
        cluster.kill9(index);
        yield FaultRepair.once(() -> cluster.start(index));
      }
    };
  }

  private FaultRepair partition(JobMachine machine) {
    return network.partition(
        List.of(machine.name()),
        machines.stream().filter(other -> !other.equals(machine)).map(JobMachine::name).toList());
  }

  private JobMachine busyMachine(JobKind kind) throws InterruptedException, SQLException {
    long deadline = System.nanoTime() + RUN_TIMEOUT.toNanos();
    while (System.nanoTime() - deadline < 0) {
      Optional<String> busy = database.busyMachine(kind);
      if (busy.isPresent()) {
        return machines.get(cluster.index(busy.get()).orElseThrow());
      }
      TimeUnit.MILLISECONDS.sleep(100);
    }
    return machines.get(0);
  }
}
