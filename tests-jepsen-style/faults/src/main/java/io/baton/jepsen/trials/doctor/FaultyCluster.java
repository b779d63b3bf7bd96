package io.baton.jepsen.trials.doctor;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.ProcessLocation;
import io.baton.jepsen.machine.TemporaryDirectories;
import io.baton.jepsen.net.LinkFaults;
import io.baton.jepsen.net.ProxyLink;
import io.baton.jepsen.shim.Shim;
import io.baton.jepsen.shim.ShimControl;
import io.baton.jepsen.shim.ShimUnavailableException;
import io.baton.testing.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Three coordinators whose clocks and disks can be faked, and whose ports are each behind a proxy
 * link that can be delayed or closed. The coordinators are not started yet. Linux only, and not
 * thread-safe.
 */
final class FaultyCluster implements AutoCloseable {
  private static final String BOUND = "127.0.0.1";
  private static final String ADVERTISED = "127.0.0.2";

  private final Path directory = TemporaryDirectories.create("baton-doctor.");
  private final List<Integer> free = FreePorts.free(9);
  private final List<ShimControl> shims = new ArrayList<>();
  private final List<ProcessLocation> locations = new ArrayList<>();
  private final Map<Integer, ProxyLink> links = new HashMap<>();
  private final LocalCluster cluster;

  FaultyCluster() throws ShimUnavailableException {
    Shim shim = shim(directory);
    cluster =
        LocalCluster.prepared(
            ClusterPlan.of(3)
                .withPlacement(ids -> ids.stream().map(id -> location(shim, id)).toList()),
            directory);
  }

  private static Shim shim(Path directory) throws ShimUnavailableException {
    try {
      return Shim.build(directory);
    } catch (ShimUnavailableException unavailable) {
      TemporaryDirectories.delete(directory);
      throw unavailable;
    }
  }

  private ProcessLocation location(Shim shim, String id) {
    List<Integer> ports = free.subList(3 * locations.size(), 3 * locations.size() + 3);
    ports.forEach(this::open);
    ShimControl control = shim.control(directory.resolve("shim-" + id), directory);
    ProcessLocation location =
        new ProcessLocation(
            BOUND,
            ADVERTISED,
            BOUND,
            ports.get(0),
            ports.get(1),
            ports.get(2),
            List.of(),
            control.environment(),
            List.of());
    shims.add(control);
    locations.add(location);
    return location;
  }

  LocalCluster cluster() {
    return cluster;
  }

  ShimControl shim(int index) {
    return shims.get(index);
  }

  ProcessLocation location(int index) {
    return locations.get(index);
  }

  /** Blocks a port, like a firewall that rejects connections. */
  void block(int port) {
    Objects.requireNonNull(links.remove(port)).close();
  }

  private static InetSocketAddress address(String host, int port) {
    return new InetSocketAddress(host, port);
  }

  void open(int port) {
    try {
      links.put(port, ProxyLink.open(address(ADVERTISED, port), address(BOUND, port)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Delays the traffic of every API port in each direction. */
  void delay(long millis) {
    for (ProcessLocation location : locations) {
      Objects.requireNonNull(links.get(location.apiPort()))
          .setFaults(new LinkFaults(false, false, millis, 0));
    }
  }

  @Override
  public void close() {
    cluster.close();
    links.values().forEach(ProxyLink::close);
  }
}
