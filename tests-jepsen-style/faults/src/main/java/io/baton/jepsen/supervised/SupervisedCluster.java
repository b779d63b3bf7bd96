package io.baton.jepsen.supervised;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.Distribution;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.ProcessLocation;
import io.baton.jepsen.machine.TemporaryDirectories;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.net.ProxyNetwork;
import io.baton.jepsen.shim.Shim;
import io.baton.jepsen.shim.ShimControl;
import io.baton.jepsen.shim.ShimUnavailableException;
import io.baton.proto.v1.GroupSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Three coordinators, and a network in which each member can be cut off from them. Several groups
 * can use one cluster concurrently.
 */
public final class SupervisedCluster implements AutoCloseable {
  /** The timeout of every wait for a condition. */
  public static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final Path directory = TemporaryDirectories.create("baton-supervised.");
  private final ProxyNetwork network = new ProxyNetwork(directory);
  private final Optional<Shim> shim = shim(directory);
  private final List<ShimControl> disks = new ArrayList<>();
  private final Distribution distribution;
  private final LocalCluster cluster;

  private SupervisedCluster(ClusterPlan plan) throws InterruptedException {
    this.distribution = new Distribution(plan.home());
    this.cluster =
        LocalCluster.started(
            plan.withPlacement(ids -> ids.stream().map(this::coordinator).toList()), directory);
  }

  /** Starts the coordinators of this version, and waits until they serve. */
  public static SupervisedCluster open() throws InterruptedException {
    return new SupervisedCluster(ClusterPlan.of(3));
  }

  /** Like {@link #open()}, with coordinators and members of another distribution. */
  public static SupervisedCluster open(Path home) throws InterruptedException {
    return new SupervisedCluster(ClusterPlan.of(3).withHome(home));
  }

  /** Places a coordinator in the network. Its disk can stall if a C compiler is available. */
  private ProcessLocation coordinator(String id) {
    ProcessLocation site = network.coordinator(id);
    return shim.map(
            library -> {
              ShimControl disk = library.control(directory.resolve("shim-" + id), directory);
              disks.add(disk);
              return site.withEnvironment(disk.environment());
            })
        .orElse(site);
  }

  private static Optional<Shim> shim(Path directory) {
    try {
      return Optional.of(Shim.build(directory));
    } catch (ShimUnavailableException none) {
      return Optional.empty();
    }
  }

  /** Creates a group, and a directory for the files of its members. */
  public GroupOperator createGroup(String name, GroupSpec spec) {
    try {
      Files.createDirectory(directory.resolve(name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return GroupOperator.create(cluster, name, spec);
  }

  public LocalCluster coordinators() {
    return cluster;
  }

  public Distribution distribution() {
    return distribution;
  }

  /** Returns the directory that contains the logs. */
  public Path directory() {
    return directory;
  }

  /** Returns the coordinators' addresses as members know them. */
  public List<String> endpoints() {
    return cluster.endpoints();
  }

  /** Returns the place of a member in the network. */
  public ProcessLocation site(String group, String member) {
    return network.agent(group + "-" + member);
  }

  /** Cuts a member off from all coordinators. */
  public FaultRepair cutOff(String group, String member) {
    List<String> coordinators = IntStream.range(0, cluster.size()).mapToObj(cluster::id).toList();
    return network.partition(List.of(group + "-" + member), coordinators);
  }

  /** Returns whether {@link #stall} has an effect, which requires a C compiler. */
  public boolean canStall() {
    return !disks.isEmpty();
  }

  /** Blocks every coordinator's disk writes, and this thread, for the given time. */
  public void stall(Duration length) throws InterruptedException {
    disks.forEach(disk -> disk.fsyncDelay(TIMEOUT));
    TimeUnit.NANOSECONDS.sleep(length.toNanos());
    disks.forEach(disk -> disk.fsyncDelay(Duration.ZERO));
  }

  /** Keeps the log files after {@link #close}. */
  public void keepFiles() {
    cluster.keepFiles();
  }

  @Override
  public void close() {
    cluster.close();
    network.close();
  }
}
