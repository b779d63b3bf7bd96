package io.baton.jepsen.floating;

import io.baton.jepsen.machine.ChildProcess;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Keepalived on a lab's machines, with default settings except for distinct priorities. With equal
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

  private final Lab lab;
  private final Map<Integer, ChildProcess> parents = new TreeMap<>();

  private KeepalivedGroup(Lab lab) {
    this.lab = lab;
  }

  static KeepalivedGroup startEverywhere(Lab lab) {
    KeepalivedGroup group = new KeepalivedGroup(lab);
    group.startMissing();
    return group;
  }

  @Override
  public void startMissing() {
    for (int machine : Lab.MACHINES) {
      ChildProcess parent = parents.get(machine);
      if (parent == null || !parent.isAlive()) {
        parents.put(machine, start(lab.machine(machine), 150 - 50 * machine));
      }
    }
  }

  /** Each start gets an empty /run for its PID files. */
  private static ChildProcess start(LabHost host, int priority) {
    String file =
        host.write(
            "keepalived.conf",
            CONFIGURATION.formatted(
                priority, AddressFamily.IPV4.withPrefix(), AddressFamily.IPV6.withPrefix()));
    return host.start(
        "keepalived",
        "unshare",
        "--mount",
        "sh",
        "-ec",
        "mount -t tmpfs keepalived /run; exec keepalived --dont-fork --log-console --no-syslog -f \"$0\"",
        file);
  }

  /** Waits for the machine with the highest priority, which preempts the others by default. */
  @Override
  public int awaitSettled() throws InterruptedException {
    Lab.await(
        "Keepalived on all machines",
        () -> {
          startMissing();
          return Lab.MACHINES.stream()
              .allMatch(machine -> guard(machine).children().findAny().isPresent());
        });
    return lab.awaitHolder(List.of(0));
  }

  /** Stops the holder gracefully, which tells the backups to take over. */
  @Override
  public void switchover(int holder, int target) {
    guard(holder).destroy();
  }

  @Override
  public ProcessHandle supervisor(int machine) throws InterruptedException {
    return Lab.awaitValue("the VRRP process", () -> guard(machine).children().findFirst());
  }

  @Override
  public ProcessHandle guard(int machine) {
    return Objects.requireNonNull(parents.get(machine)).process().toHandle();
  }

  @Override
  public List<Integer> coordinators(int holder) {
    return Lab.others(holder);
  }

  @Override
  public List<ProcessHandle> coordinatorProcesses(int machine) throws InterruptedException {
    return List.of(guard(machine), supervisor(machine));
  }
}
