package io.baton.jepsen.net;

import io.baton.jepsen.machine.ProcessLocation;
import io.baton.testing.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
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
    private final Set<CoordinatorPort> ports;
    private final Function<Pair, LinkFaults> effect;

    Fault(Function<Pair, LinkFaults> effect) {
      this(EnumSet.allOf(CoordinatorPort.class), effect);
    }

    Fault(Set<CoordinatorPort> ports, Function<Pair, LinkFaults> effect) {
      this.ports = ports;
      this.effect = effect;
    }
  }

  private final Path directory;
  private final List<Integer> ports = FreePorts.free(3);
  private final int network = ThreadLocalRandom.current().nextInt(64, 128);
  private final Map<String, Integer> coordinators = new LinkedHashMap<>();
  private final Map<String, Integer> agents = new LinkedHashMap<>();
  private final Map<Pair, Map<CoordinatorPort, ProxyLink>> links = new LinkedHashMap<>();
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
        open(host, other, CoordinatorPort.values());
        open(other, host, CoordinatorPort.values());
      }
      agents.keySet().forEach(agent -> open(agent, host, CoordinatorPort.API));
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
      coordinators.keySet().forEach(coordinator -> open(host, coordinator, CoordinatorPort.API));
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
        .forEach(link -> link.getValue().values().forEach(ProxyLink::close));
    links.keySet().removeIf(pair -> pair.touches(host));
    coordinators.remove(host);
    agents.remove(host);
    writeHostsFiles();
  }

  private void open(String from, String to, CoordinatorPort... toPorts) {
    try {
      Map<CoordinatorPort, ProxyLink> opened = new EnumMap<>(CoordinatorPort.class);
      for (CoordinatorPort each : toPorts) {
        int port = ports.get(each == CoordinatorPort.API ? 0 : 2);
        InetSocketAddress listen = new InetSocketAddress(linkAddress(from, to), port);
        opened.put(each, ProxyLink.open(listen, new InetSocketAddress(bindAddress(to), port)));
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
  public FaultRepair cutPort(String from, String to, CoordinatorPort port) {
    return addFault(
        new Fault(EnumSet.of(port), pair -> new LinkFaults(pair.is(from, to), false, 0, 0)));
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
    links.forEach((pair, pairLinks) -> {
      if (pair.touches(host)) {
        pairLinks.values().forEach(ProxyLink::reset);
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
                .flatMap(link -> link.getValue().values().stream())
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
    links
        .getOrDefault(pair, Map.of())
        .forEach((port, link) -> link.setFaults(faultsOf(pair, port)));
  }

  private LinkFaults faultsOf(Pair pair, CoordinatorPort port) {
    return faults.stream()
        .filter(fault -> fault.ports.contains(port))
        .map(fault -> fault.effect.apply(pair))
        .reduce(LinkFaults.NONE, LinkFaults::and);
  }

  @Override
  public synchronized void close() {
    links.values().forEach(pairLinks -> pairLinks.values().forEach(ProxyLink::close));
  }
}
