package io.baton.jepsen.replication;

import io.baton.jepsen.cluster.AdminClient;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.ProcessLocation;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.net.NamespaceNetwork;
import io.baton.jepsen.net.TestNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the clusters of a run share: the network, three coordinators and etcd. The servers start on
 * first use, and end with the PID namespace of the run. Thread-safe.
 */
final class Testbed {
  static final int ETCD_PORT = 2379;

  /** A directory in the private tmpfs that {@code scripts/database-faults} mounts. */
  private static final Path DATA = Path.of("/run/database-faults");

  private final Path output;
  private final TestNetwork network;
  private final List<String> coordinatorAddresses = new ArrayList<>();
  private final AtomicLong endedOutages = new AtomicLong();
  private final AtomicLong killedCoordinators = new AtomicLong();
  private int machineCount;
  private @Nullable LocalCluster coordinators;
  private @Nullable Machine etcd;

  Testbed(Path output) {
    this.output = output;
    this.network = new NamespaceNetwork();
  }

  /** Returns the directory for logs and results. */
  Path output() {
    return output;
  }

  /** Creates a machine that logs to {@code CLUSTER/NAME.log}. */
  synchronized Machine newMachine(String cluster, String name) throws IOException {
    Path log = Files.createDirectories(output.resolve(cluster)).resolve(name + ".log");
    machineCount++;
    Machine machine =
        new Machine(
            name, network.agent("m" + machineCount), DATA.resolve(cluster).resolve(name), log);
    machine.reset();
    return machine;
  }

  synchronized LocalCluster coordinators() throws InterruptedException {
    if (coordinators == null) {
      // Many JVMs start at once, which must not keep the coordinators from electing a leader.
      ClusterPlan plan =
          ClusterPlan.of(3)
              .withFlags("--timing.election-timeout=1000ms..2000ms")
              .withPlacement(ids -> ids.stream().map(this::placeCoordinator).toList());
      coordinators = LocalCluster.started(plan, output.resolve("coordinators"));
      coordinators.keepFiles();
    }
    return coordinators;
  }

  synchronized List<String> coordinatorAddresses() {
    return List.copyOf(coordinatorAddresses);
  }

  /** Advertises the IP address, so that the machines need no hosts file. */
  private ProcessLocation placeCoordinator(String id) {
    ProcessLocation host = network.coordinator(id);
    String address = host.bindHost();
    coordinatorAddresses.add(address);
    return new ProcessLocation(
        address,
        address,
        address,
        host.apiPort(),
        host.httpPort(),
        host.raftPort(),
        Stream.concat(Stream.of("setsid"), host.prefix().stream()).toList(),
        Map.of(),
        List.of());
  }

  synchronized Machine etcd() throws IOException {
    if (etcd == null) {
      etcd = newMachine("etcd", "etcd");
      startEtcd(etcd);
    }
    return etcd;
  }

  private static void startEtcd(Machine etcd) {
    String url = "http://" + etcd.address() + ":" + ETCD_PORT;
    etcd.boot(
        List.of("etcd", "--listen-client-urls", url, "--advertise-client-urls", url), Map.of());
  }

  /** Kills the coordinators and etcd for that long, or waits for the end of the current outage. */
  void joinOutage(Duration length) throws InterruptedException {
    long endedBefore = endedOutages.get();
    synchronized (this) {
      if (endedOutages.get() != endedBefore) {
        return;
      }
      if (coordinators != null) {
        IntStream.range(0, coordinators.size()).forEach(coordinators::kill9);
      }
      if (etcd != null) {
        etcd.kill();
      }
      TimeUnit.MILLISECONDS.sleep(length.toMillis());
      endedOutages.incrementAndGet();
      if (etcd != null) {
        startEtcd(etcd);
      }
      if (coordinators != null) {
        coordinators.startAll();
        coordinators.awaitServing();
      }
    }
  }

  /** Returns whether a fault currently keeps a coordinator from running. */
  boolean isCoordinatorKilled() {
    return killedCoordinators.get() > 0;
  }

  /** Kills those of the coordinators that are running. The repair starts only these again. */
  synchronized FaultRepair killCoordinators(IntStream indexes) {
    LocalCluster cluster = Objects.requireNonNull(coordinators);
    List<Integer> running = indexes.filter(cluster::isRunning).boxed().toList();
    killedCoordinators.addAndGet(running.size());
    running.forEach(cluster::kill9);
    return () -> {
      synchronized (this) {
        running.forEach(cluster::start);
        killedCoordinators.addAndGet(-running.size());
      }
    };
  }

  /** Saves the coordinators' history, if they were started. */
  synchronized void saveHistory() throws IOException {
    if (coordinators != null) {
      try (AdminClient admin = new AdminClient(coordinators.endpoints())) {
        Files.write(
            output.resolve("events.log"),
            admin.events(0).stream()
                .map(event -> event.toString().replaceAll("\\s+", " "))
                .toList());
      }
    }
  }
}
