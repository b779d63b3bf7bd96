package io.baton.jepsen.floating;

import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Machine;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Keepalived on three machines, with default settings except for distinct priorities. With equal
 * priorities, both backups would take over at the same time.
 *
 * <p>The VRRP process corresponds to Baton's supervisor, and its parent to the guard. There are no
 * coordinators, so their faults affect the backups, which are the other participants in the
 * election.
 */
final class KeepalivedGroup implements AddressManager {
  /** An instance advertises one address family. The excluded address moves with the other one. */
  private static final String CONFIGURATION =
      """
      vrrp_instance address {
        interface eth0
        virtual_router_id 51
        priority %d
        virtual_ipaddress {
          %s
        }
        virtual_ipaddress_excluded {
          %s
        }
      }
      """;

  private final ProbedNetwork network;
  private final Map<Integer, ChildProcess> parents = new TreeMap<>();

  private KeepalivedGroup(ProbedNetwork network) {
    this.network = network;
  }

  static KeepalivedGroup startEverywhere(ProbedNetwork network) {
    KeepalivedGroup group = new KeepalivedGroup(network);
    group.startMissing();
    return group;
  }

  @Override
  public void startMissing() {
    for (int machine : ProbedNetwork.MACHINES) {
      ChildProcess parent = parents.get(machine);
      if (parent == null || !parent.isAlive()) {
        parents.put(machine, start(network.machine(machine), 150 - 50 * machine));
      }
    }
  }

  /** Each start gets an empty /run for its PID files. */
  private static ChildProcess start(Machine host, int priority) {
    Path file =
        host.write(
            "keepalived.conf",
            CONFIGURATION.formatted(
                priority, AddressFamily.IPV4.withPrefix(), AddressFamily.IPV6.withPrefix()));
    return host.start(
        "keepalived",
        List.of(
            "unshare",
            "--mount",
            "sh",
            "-ec",
            "mount -t tmpfs keepalived /run; exec keepalived --dont-fork --log-console --no-syslog -f \"$0\"",
            file.toString()));
  }

  /** Waits for the machine with the highest priority, which preempts the others by default. */
  @Override
  public int awaitSettled() throws InterruptedException {
    ProbedNetwork.await(
        "Keepalived on all machines",
        () -> {
          startMissing();
          return ProbedNetwork.MACHINES.stream()
              .allMatch(machine -> guard(machine).children().findAny().isPresent());
        });
    return network.awaitHolder(List.of(0));
  }

  /** Stops the holder gracefully, which tells the backups to take over. */
  @Override
  public void switchover(int holder, int target) {
    guard(holder).destroy();
  }

  @Override
  public ProcessHandle supervisor(int machine) throws InterruptedException {
    return ProbedNetwork.awaitValue(
        "the VRRP process", () -> guard(machine).children().findFirst());
  }

  @Override
  public ProcessHandle guard(int machine) {
    return Objects.requireNonNull(parents.get(machine)).process().toHandle();
  }

  @Override
  public List<Integer> coordinators(int holder) {
    return ProbedNetwork.others(holder);
  }

  @Override
  public List<ProcessHandle> coordinatorProcesses(int machine) throws InterruptedException {
    return List.of(guard(machine), supervisor(machine));
  }
}
