package io.baton.jepsen.floating;

import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.supervised.GroupOperator;
import io.baton.proto.v1.GroupSpec;
import java.io.File;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A group with default settings, whose members run {@code baton run --ip} on a lab's machines. */
final class BatonGroup implements AddressManager {
  static final String BATON = System.getProperty("baton.home") + "/bin/baton";

  private final Lab lab;
  private final LocalCluster cluster;
  private final GroupOperator operator;
  private final Map<Integer, ProcessBuilder> commands = new TreeMap<>();
  private final Map<Integer, SupervisorProcess> members = new TreeMap<>();

  BatonGroup(Lab lab, LocalCluster cluster, String name) {
    this.lab = lab;
    this.cluster = cluster;
    this.operator = GroupOperator.create(cluster, name, GroupSpec.getDefaultInstance());
  }

  /** Starts a coordinator, and a member with a command and a state directory, on each machine. */
  static BatonGroup startEverywhere(Lab lab) throws InterruptedException {
    BatonGroup group = new BatonGroup(lab, lab.startCoordinators(), "address");
    for (int machine : Lab.MACHINES) {
      String state = lab.machine(machine).directory().resolve("state").toString();
      group.start(
          machine,
          group.command(machine, List.of(), "--state-directory", state, "--", "sleep", "infinity"));
    }
    return group;
  }

  static List<String> addressOptions(String device) {
    return List.of(
        "--ip",
        AddressFamily.IPV4.withPrefix(),
        "--ip",
        AddressFamily.IPV6.withPrefix(),
        "--dev",
        device);
  }

  /** Prepares {@code WRAPPER baton run GROUP ARGUMENTS}. Its log is named after the group. */
  static ProcessBuilder batonRun(
      LabHost host,
      LocalCluster cluster,
      List<String> wrapper,
      String group,
      List<String> arguments) {
    List<String> line = new ArrayList<>(wrapper);
    line.addAll(List.of(BATON, "run", group, "--member", host.name(), "--host", host.name()));
    line.addAll(arguments);
    ProcessBuilder builder = host.builder(group, line).directory(new File("/run"));
    builder.environment().put("BATON_ENDPOINTS", String.join(",", cluster.endpoints()));
    builder.environment().put("BATON_JAVA_OPTS", String.join(" ", host.location().jvmOptions()));
    return builder;
  }

  /** Prepares a member that holds both addresses on eth0. */
  ProcessBuilder command(int machine, List<String> wrapper, String... more) {
    List<String> arguments = new ArrayList<>(addressOptions("eth0"));
    arguments.addAll(List.of(more));
    return batonRun(lab.machine(machine), cluster, wrapper, operator.name(), arguments);
  }

  SupervisorProcess start(int machine, ProcessBuilder command) {
    commands.put(machine, command);
    members.put(machine, SupervisorProcess.start(lab.machine(machine).name(), command));
    return member(machine);
  }

  SupervisorProcess member(int machine) {
    return Objects.requireNonNull(members.get(machine));
  }

  @Override
  public void startMissing() {
    cluster.startAll();
    Map.copyOf(commands)
        .forEach(
            (machine, command) -> {
              if (!member(machine).isAlive()) {
                start(machine, command);
              }
            });
  }

  @Override
  public int awaitSettled() throws InterruptedException {
    Lab.await("all coordinators", () -> Lab.MACHINES.stream().allMatch(this::knowsLeader));
    int holder =
        Lab.awaitValue(
            "ready members, and the addresses on the active one",
            () ->
                lab.holder()
                    .filter(
                        machine ->
                            members.keySet().stream().allMatch(this::isReady)
                                && operator.actives().contains(lab.machine(machine).name())));
    operator.refreshRevision();
    return holder;
  }

  private boolean knowsLeader(int machine) {
    return cluster
        .localStatus(machine)
        .filter(status -> !status.getLeaderId().isEmpty())
        .isPresent();
  }

  private boolean isReady(int machine) {
    // A supervisor that was frozen while it set an address exits when it resumes.
    startMissing();
    return operator.isReady(lab.machine(machine).name());
  }

  @Override
  public void switchover(int holder, int target) {
    operator.switchoverTo(lab.machine(target).name());
  }

  @Override
  public ProcessHandle supervisor(int machine) {
    return member(machine).supervisor();
  }

  @Override
  public ProcessHandle guard(int machine) throws InterruptedException {
    return member(machine).guard();
  }

  @Override
  public List<Integer> coordinators(int holder) throws InterruptedException {
    int leader = cluster.awaitLeader(Duration.ofMinutes(1));
    return Stream.concat(Stream.of(leader), Lab.others(leader).stream()).toList();
  }

  @Override
  public List<ProcessHandle> coordinatorProcesses(int machine) {
    return List.of(ProcessHandle.of(cluster.pid(machine)).orElseThrow());
  }
}
