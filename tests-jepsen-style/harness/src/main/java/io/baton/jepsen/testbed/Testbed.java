package io.baton.jepsen.testbed;

import io.baton.jepsen.cluster.AdminClient;
import io.baton.jepsen.cluster.AgentArguments;
import io.baton.jepsen.cluster.AgentProcess;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.machine.Machines;
import io.baton.jepsen.machine.TemporaryDirectories;
import io.baton.jepsen.net.TestNetwork;
import io.baton.operator.Operator;
import io.baton.proto.v1.GroupSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Everything that one fault test runs: machines, a cluster of coordinators, members and clients.
 * Closing it stops all of them. A test gets one from {@link WithTestbed}.
 *
 * <p>Coordinator n1 runs on the machine n1, whose disk is its data directory, and so on. To give it
 * clock or disk faults, set up {@link #machine} before the cluster starts.
 */
public final class Testbed implements AutoCloseable {
  private final Path directory = TemporaryDirectories.create("baton-testbed.");
  private final Machines machines;
  private final Deque<AutoCloseable> resources = new ConcurrentLinkedDeque<>();
  private volatile @Nullable LocalCluster cluster;
  private @Nullable Operator operator;
  private @Nullable AdminClient admin;
  private volatile boolean keepFiles;

  /** Creates a test bed with network namespaces in the sandbox, and on loopback elsewhere. */
  public Testbed() {
    machines = Machines.in(directory);
  }

  /** Creates a test bed on the network that the function creates, given a directory for it. */
  public Testbed(Function<Path, TestNetwork> network) {
    machines = new Machines(directory, network.apply(directory));
  }

  /** Returns the directory with all files and logs. It is kept if the test fails. */
  public Path directory() {
    return directory;
  }

  /** Returns the machine of that name, and creates it on the first call. */
  public Machine machine(String name) {
    return name.matches("n\\d+") ? machines.coordinator(name) : machines.machine(name);
  }

  /** Returns all machines, and their network. */
  public Machines machines() {
    return machines;
  }

  /** Starts that many coordinators, and waits until they serve. */
  public LocalCluster startCluster(int coordinators) throws InterruptedException {
    return startCluster(ClusterPlan.of(coordinators));
  }

  /** Starts the plan's coordinators, each on its own machine, and waits until they serve. */
  public LocalCluster startCluster(ClusterPlan plan) throws InterruptedException {
    LocalCluster prepared = prepareCluster(plan);
    prepared.startAll();
    prepared.awaitServing();
    return prepared;
  }

  /** Like {@link #startCluster(ClusterPlan)}, but starts no coordinator. */
  public LocalCluster prepareCluster(ClusterPlan plan) {
    return prepareCluster(plan, machine -> machine);
  }

  /** Prepares a cluster, and sets up the machine of each present and future coordinator. */
  public LocalCluster prepareCluster(ClusterPlan plan, UnaryOperator<Machine> setup) {
    if (cluster != null) {
      throw new IllegalStateException("the test bed already has a cluster");
    }
    LocalCluster prepared =
        LocalCluster.prepared(
            plan.withPlacement(
                ids -> ids.stream().map(id -> setup.apply(machine(id)).location()).toList()),
            directory);
    prepared.keepFiles();
    cluster = closeAfterwards(prepared);
    return prepared;
  }

  /** Returns the cluster. */
  public LocalCluster cluster() {
    LocalCluster started = cluster;
    if (started == null) {
      throw new IllegalStateException("call startCluster() first");
    }
    return started;
  }

  /** Returns the published admin client. Network faults do not affect it. */
  public synchronized Operator operator() {
    if (operator == null) {
      String endpoints = String.join(",", cluster().harnessEndpoints());
      operator =
          closeAfterwards(Operator.builder(endpoints).timeout(Duration.ofMinutes(1)).connect());
    }
    return operator;
  }

  /** Returns a client for checks that need raw calls. Network faults do not affect it. */
  public synchronized AdminClient admin() {
    if (admin == null) {
      admin = closeAfterwards(new AdminClient(cluster().harnessEndpoints()));
    }
    return admin;
  }

  /** Creates a group. */
  public TestGroup createGroup(String name, GroupSpec spec) {
    operator().groups().create(name, spec);
    return new TestGroup(operator(), name);
  }

  /** Returns a shell in which {@code baton} talks to the cluster. */
  public OperatorShell shell() {
    return OperatorShell.of(cluster());
  }

  /** Returns a builder for a member under {@code baton run}, by default on the machine ID. */
  public Member member(String group, String id) {
    return new Member(this, group, id);
  }

  /** Starts a process with an embedded agent on the machine, and does not wait. */
  public AgentProcess startAgent(Machine machine, AgentArguments arguments) {
    AgentProcess.Plan plan =
        new AgentProcess.Plan(arguments, machine.location(), directory, machine::trueNanos);
    return closeAfterwards(AgentProcess.start(plan));
  }

  /** Closes the resource with the test bed, before those that were registered earlier. */
  public <T extends AutoCloseable> T closeAfterwards(T resource) {
    resources.push(resource);
    return resource;
  }

  /** Keeps the {@link #directory} when the test bed is closed. */
  public void keepFiles() {
    keepFiles = true;
  }

  @Override
  public void close() {
    resources.addLast(machines);
    IllegalStateException failure = new IllegalStateException("could not clean up " + directory);
    for (AutoCloseable resource = resources.poll(); resource != null; resource = resources.poll()) {
      try {
        resource.close();
      } catch (Exception e) {
        failure.addSuppressed(e);
      }
    }
    if (failure.getSuppressed().length > 0) {
      throw failure;
    }
    if (keepFiles) {
      System.err.println("The test bed's files and logs are in " + directory);
    } else {
      TemporaryDirectories.delete(directory);
    }
  }
}
