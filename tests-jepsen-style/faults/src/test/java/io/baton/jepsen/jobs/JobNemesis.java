package io.baton.jepsen.jobs;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.testbed.Testbed;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Injects the faults. A partition cuts off a machine together with the coordinator of its index.
 */
record JobNemesis(
    Testbed testbed, List<Machine> machines, JobPrograms programs, RunDatabase database) {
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
  List<Machine> victims(Fault fault, JobKind kind) throws InterruptedException, SQLException {
    return switch (fault) {
      case KILL_ALL_INSTANCES, KILL_ALL_COORDINATORS -> machines;
      case KILL_LEADER, FREEZE_LEADER, PARTITION_LEADER ->
          List.of(machines.get(testbed.cluster().awaitLeader(LEADER_TIMEOUT)));
      case KILL_INSTANCES, FREEZE_INSTANCES, PARTITION_MACHINE, PARTITION_MACHINE_AND_DATABASE ->
          List.of(busyMachine(kind));
    };
  }

  FaultRepair inject(Fault fault, Machine machine) {
    int index = machines.indexOf(machine);
    return switch (fault) {
      case KILL_INSTANCES, KILL_ALL_INSTANCES -> {
        machine.killAll();
        yield FaultRepair.once(() -> programs.start(machine));
      }
      case FREEZE_INSTANCES -> machine.freeze();
      case PARTITION_MACHINE, PARTITION_LEADER -> partition(index);
      case PARTITION_MACHINE_AND_DATABASE ->
          FaultRepair.all(
              List.of(
                  machine.partitionFrom(List.of(testbed.machine("database"))), partition(index)));
      case FREEZE_LEADER -> FaultRepair.once(testbed.cluster().freeze(index)::release);
      case KILL_LEADER, KILL_ALL_COORDINATORS -> {
        testbed.cluster().kill9(index);
        yield FaultRepair.once(() -> testbed.cluster().start(index));
      }
    };
  }

  private FaultRepair partition(int index) {
    List<String> inside = List.of(machines.get(index).name(), testbed.cluster().id(index));
    List<String> outside =
        testbed.machines().all().stream()
            .map(Machine::name)
            .filter(name -> !inside.contains(name) && !name.equals("database"))
            .toList();
    return testbed.machines().network().partition(inside, outside);
  }

  private Machine busyMachine(JobKind kind) throws InterruptedException, SQLException {
    long deadline = System.nanoTime() + RUN_TIMEOUT.toNanos();
    while (System.nanoTime() - deadline < 0) {
      Optional<String> busy = database.busyMachine(kind);
      if (busy.isPresent()) {
        return testbed.machine(busy.get());
      }
      TimeUnit.MILLISECONDS.sleep(100);
    }
    return machines.get(0);
  }
}
