package io.baton.jepsen.net;

import io.baton.jepsen.machine.ProcessLocation;
import io.baton.testing.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;

/**
 * A test network of {@link ProxyLink}s on the loopback interface, which needs no privileges. Each
 * process has its own hosts file, in which every coordinator's name resolves to a link to that
 * coordinator. All processes therefore use the same names and ports, and each pair of hosts has its
 * own link. Linux only, because other systems do not route most of 127.0.0.0/8.
 */
public final class ProxyNetwork implements TestNetwork {
  private static final long SLOW_MILLIS = 150;

  private record Pair(String from, String to) {
    boolean touches(String host) {
      return from.equals(host) || to.equals(host);
    }

    boolean is(String one, String other) {
      return from.equals(one) && to.equals(other);
    }
  }

  /**
   * An active fault. This is not a record, because two faults with the same effect must remain
   * distinct.
   */
  private static final class Fault {
    private final Function<Pair, LinkFaults> effect;

    Fault(Function<Pair, LinkFaults> effect) {
      this.effect = effect;
    }
  }

  private final Path directory;
  private final List<Integer> ports = FreePorts.free(3);
  private final int network = ThreadLocalRandom.current().nextInt(64, 128);
  private final Map<String, Integer> coordinators = new LinkedHashMap<>();
  private final Map<String, Integer> agents = new LinkedHashMap<>();
  private final Map<Pair, List<ProxyLink>> links = new LinkedHashMap<>();
  private final List<Fault> faults = new ArrayList<>();
  private final List<FaultRepair> silences = new ArrayList<>();
  private int lastHostNumber;

  /**
   * Creates a network with no hosts.
   *
   * @param directory the directory for the hosts files
   */
  public ProxyNetwork(Path directory) {
    this.directory = directory.toAbsolutePath();
  }

  @Override
  public String kind() {
    return "proxies on the loopback interface";
  }

  @Override
  public synchronized ProcessLocation coordinator(String host) {
    if (!coordinators.containsKey(host)) {
      List<String> others = List.copyOf(coordinators.keySet());
      coordinators.put(host, ++lastHostNumber);
      for (String other : others) {
        open(host, other, peerPorts());
        open(other, host, peerPorts());
      }
      agents.keySet().forEach(agent -> open(agent, host, apiPort()));
      writeHostsFiles();
    }
    String bindAddress = bindAddress(host);
    return new ProcessLocation(
        bindAddress,
        host,
        bindAddress,
        ports.get(0),
        ports.get(1),
        ports.get(2),
        List.of(),
        Map.of(),
        resolverOptions(host));
  }

  @Override
  public synchronized ProcessLocation agent(String host) {
    if (!agents.containsKey(host)) {
      agents.put(host, ++lastHostNumber);
      coordinators.keySet().forEach(coordinator -> open(host, coordinator, apiPort()));
      writeHostsFiles();
    }
    String loopback = "127.0.0.1";
    return new ProcessLocation(
        loopback, host, loopback, 0, 0, 0, List.of(), Map.of(), resolverOptions(host));
  }

  @Override
  public synchronized void remove(String host) {
    links.entrySet().stream()
        .filter(link -> link.getKey().touches(host))
        .forEach(link -> link.getValue().forEach(ProxyLink::close));
    links.keySet().removeIf(pair -> pair.touches(host));
    coordinators.remove(host);
    agents.remove(host);
    writeHostsFiles();
  }

  private List<Integer> apiPort() {
    return ports.subList(0, 1);
  }

  /**
   * Returns the API and Raft ports. Coordinators contact each other through the API before the Raft
   * group exists.
   */
  private List<Integer> peerPorts() {
    return List.of(ports.get(0), ports.get(2));
  }

  private void open(String from, String to, List<Integer> toPorts) {
    try {
      List<ProxyLink> opened = new ArrayList<>();
      for (int port : toPorts) {
        InetSocketAddress listen = new InetSocketAddress(linkAddress(from, to), port);
        opened.add(ProxyLink.open(listen, new InetSocketAddress(bindAddress(to), port)));
      }
      Pair pair = new Pair(from, to);
      links.put(pair, opened);
      applyFaults(pair);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String linkAddress(String from, String to) {
    return "127." + network + "." + number(from) + "." + number(to);
  }

  /** Returns the address that the coordinator itself listens on. */
  private String bindAddress(String coordinator) {
    return "127." + network + ".0." + number(coordinator);
  }

  private int number(String host) {
    return Objects.requireNonNull(coordinators.getOrDefault(host, agents.get(host)), host);
  }

  /** Rewrites the hosts files, which each process reads whenever it resolves a name. */
  private void writeHostsFiles() {
    coordinators.keySet().forEach(this::writeHostsFiles);
    agents.keySet().forEach(this::writeHostsFiles);
  }

  private void writeHostsFiles(String reader) {
    StringBuilder text = new StringBuilder("127.0.0.1 localhost\n");
    for (String name : coordinators.keySet()) {
      String address = name.equals(reader) ? bindAddress(name) : linkAddress(reader, name);
      text.append(address).append(' ').append(name).append('\n');
    }
    try {
      Files.writeString(hostsFile(reader), text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path hostsFile(String host) {
    return directory.resolve(host + ".hosts");
  }

  private List<String> resolverOptions(String host) {
    return List.of("-Djdk.net.hosts.file=" + hostsFile(host));
  }

  @Override
  public String harnessHost() {
    return "127.0.0.1";
  }

  @Override
  public FaultRepair cut(String from, String to) {
    return addFault(new Fault(pair -> new LinkFaults(pair.is(from, to), pair.is(to, from), 0, 0)));
  }

  @Override
  public FaultRepair slow(String host) {
    return addFault(
        new Fault(pair -> new LinkFaults(false, false, pair.touches(host) ? SLOW_MILLIS : 0, 0)));
  }

  @Override
  public FaultRepair dropPackets(String host, int percent) {
    return addFault(
        new Fault(pair -> new LinkFaults(false, false, 0, pair.touches(host) ? percent : 0)));
  }

  @Override
  public synchronized FaultRepair reset(String host) {
    links.forEach(
        (pair, pairLinks) -> {
          if (pair.touches(host)) {
            pairLinks.forEach(ProxyLink::reset);
          }
        });
    return () -> {};
  }

  @Override
  public synchronized FaultRepair silence(String host) {
    FaultRepair repair =
        FaultRepair.all(
            links.entrySet().stream()
                .filter(link -> link.getKey().touches(host))
                .flatMap(link -> link.getValue().stream())
                .map(ProxyLink::silence)
                .toList());
    silences.add(repair);
    return repair;
  }

  @Override
  public synchronized void heal() {
    silences.forEach(FaultRepair::repair);
    silences.clear();
    faults.clear();
    links.keySet().forEach(this::applyFaults);
  }

  private synchronized FaultRepair addFault(Fault fault) {
    faults.add(fault);
    links.keySet().forEach(this::applyFaults);
    return FaultRepair.once(() -> removeFault(fault));
  }

  private synchronized void removeFault(Fault fault) {
    faults.remove(fault);
    links.keySet().forEach(this::applyFaults);
  }

  /** Applies the combined effect of all active faults to the links of a pair. */
  private void applyFaults(Pair pair) {
    LinkFaults all = LinkFaults.NONE;
    for (Fault fault : faults) {
      all = all.and(fault.effect.apply(pair));
    }
    for (ProxyLink link : links.getOrDefault(pair, List.of())) {
      link.setFaults(all);
    }
  }

  @Override
  public synchronized void close() {
    links.values().forEach(pairLinks -> pairLinks.forEach(ProxyLink::close));
  }
}
