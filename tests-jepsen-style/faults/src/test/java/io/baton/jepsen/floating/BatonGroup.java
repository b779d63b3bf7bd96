package io.baton.jepsen.floating;

import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.testbed.Member;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.proto.v1.GroupSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A group whose members run {@code baton run --ip}, and have the names of their machines. */
final class BatonGroup implements AddressManager {
  private final ProbedNetwork network;
  private final LocalCluster cluster;
  private final TestGroup operator;
  private final Map<Integer, Member> builders = new TreeMap<>();
  private final Map<Integer, SupervisorProcess> members = new TreeMap<>();
  private final List<String> command;

  /** Creates the group in the test bed's cluster. The members' command may be empty. */
  BatonGroup(ProbedNetwork network, GroupSpec spec, List<String> command) {
    this.network = network;
    this.cluster = network.testbed().cluster();
    this.operator = network.testbed().createGroup("address", spec);
    this.command = command;
  }

  /** Starts a coordinator, and a member with a command and a state directory, on each machine. */
  static BatonGroup startEverywhere(ProbedNetwork network, GroupSpec spec)
      throws InterruptedException {
    network.testbed().startCluster(3);
    BatonGroup group = new BatonGroup(network, spec, List.of("sleep", "infinity"));
    for (int machine : ProbedNetwork.MACHINES) {
      Path state = network.testbed().directory().resolve("state-" + machine);
      group.start(
          machine,
          group
              .builder(machine)
              .options(addressOptions("eth0"))
              .options("--state-directory=" + state));
    }
    return group;
  }

  static String[] addressOptions(String device) {
    return new String[] {
      "--ip=" + AddressFamily.IPV4.withPrefix(),
      "--ip=" + AddressFamily.IPV6.withPrefix(),
      "--dev=" + device
    };
  }

  /** Returns the builder of a machine's member, which has no addresses yet. */
  Member builder(int machine) {
    String name = network.machine(machine).name();
    return network.testbed().member(operator.name(), name).options("--host=" + name);
  }

  SupervisorProcess start(int machine, Member builder) {
    builders.put(machine, builder);
    members.put(machine, builder.start(command));
    return member(machine);
  }

  SupervisorProcess member(int machine) {
    return Objects.requireNonNull(members.get(machine));
  }

  @Override
  public void startMissing() {
    cluster.startAll();
    for (int machine : List.copyOf(members.keySet())) {
      if (!member(machine).isAlive()) {
        start(machine, builders.get(machine));
      }
    }
  }

  @Override
  public int awaitSettled() throws InterruptedException {
    ProbedNetwork.await(
        "all coordinators", () -> IntStream.range(0, cluster.size()).allMatch(this::knowsLeader));
    return ProbedNetwork.awaitValue(
        "ready members, and the addresses on the active one",
        () ->
            network
                .holder()
                .filter(machine ->
                    members.keySet().stream().allMatch(this::isReady)
                        && operator.actives().contains(network.machine(machine).name())));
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
    return operator.isReady(network.machine(machine).name());
  }

  @Override
  public void switchover(int holder, int target) {
    operator.switchoverTo(network.machine(target).name());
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
    return Stream.concat(Stream.of(leader), ProbedNetwork.others(leader).stream()).toList();
  }

  @Override
  public List<ProcessHandle> coordinatorProcesses(int machine) {
    return List.of(ProcessHandle.of(cluster.pid(machine)).orElseThrow());
  }
}
