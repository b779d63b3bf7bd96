package io.baton.jepsen.addresses;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.server.Haproxy;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;

/** A service that runs on two machines under {@code baton run}, and the proxies in front of it. */
public final class RoutedService {
  /** The group and the members in the shipped HAProxy configuration. */
  private static final String GROUP = "jobs";

  private static final List<String> MEMBERS = List.of("node-a", "node-b");

  private final Testbed testbed;
  private final TestGroup group;
  private final Map<String, SupervisorProcess> members = new HashMap<>();
  private final Map<String, String> haproxyServers = new HashMap<>();

  /**
   * Creates the group in the test bed's cluster, and starts both members.
   *
   * @param service given a port, returns the options for {@code baton run}, followed by {@code --}
   *     and the command of a service that listens on that port of the loopback interface
   */
  public RoutedService(Testbed testbed, GroupSpec spec, IntFunction<List<String>> service) {
    this.testbed = testbed;
    this.group = testbed.createGroup(GROUP, spec);
    for (String id : MEMBERS) {
      int port = FreePorts.one();
      int rolePort = FreePorts.one();
      haproxyServers.put(id, "127.0.0.1:" + port + " check port " + rolePort);
      members.put(
          id,
          testbed
              .member(GROUP, id)
              .options("--address=127.0.0.1:" + port, "--http=127.0.0.1:" + rolePort)
              .options(service.apply(port).toArray(String[]::new))
              .start(List.of()));
    }
  }

  /** Starts to route to the active member, without waiting, and returns the port for clients. */
  public int startRouting(RoutingMethod method) throws IOException, InterruptedException {
    if (method == RoutingMethod.PROXY) {
      int port = FreePorts.one();
      startBaton("proxy", GROUP, "--listen=127.0.0.1:" + port);
      return port;
    }
    Haproxy haproxy = new Haproxy(testbed.machine("router"));
    String socket = haproxy.directory().resolve("socket").toString();
    String text =
        Files.readString(ClusterPlan.of(1).home().resolve("examples/haproxy.cfg"))
            .replace("bind :8080", "bind " + haproxy.address())
            .replace("/run/haproxy/baton.sock", socket);
    for (String id : MEMBERS) {
      text =
          text.replaceAll(
              "(server " + id + " )\\S+ check port \\d+", "$1" + haproxyServers.get(id));
    }
    haproxy.configure(text).start();
    if (method == RoutingMethod.PUSHED) {
      startBaton("lb", "haproxy", GROUP, "--socket=" + socket);
    }
    return haproxy.port();
  }

  private void startBaton(String... arguments) {
    List<String> command = new ArrayList<>(List.of(arguments));
    command.add(0, ClusterPlan.of(1).home().resolve("bin/baton").toString());
    command.add("--endpoints=" + String.join(",", testbed.cluster().endpoints()));
    testbed.machine("router").start(arguments[0], command);
  }

  /** Waits until one member is active and the other is ready, and returns the active one. */
  public String awaitActiveAndStandby() throws InterruptedException {
    return group.awaitActiveAmong(MEMBERS);
  }

  /** Switches over to the other member, and waits until it is active. */
  public void switchover() throws InterruptedException {
    group.awaitActive(beginSwitchover());
  }

  /** Requests a switchover to the other member, and returns that member without waiting. */
  public String beginSwitchover() throws InterruptedException {
    String standby = other(awaitActiveAndStandby());
    group.switchoverTo(standby);
    return standby;
  }

  /** Returns whether no member holds a started lease. */
  public boolean hasNoActive() {
    return group.actives().isEmpty();
  }

  /** Kills the service's processes on that member's machine, but not its supervisor or guard. */
  public void kill(String active) throws InterruptedException {
    Objects.requireNonNull(members.get(active))
        .guard()
        .descendants()
        .forEach(ProcessHandle::destroyForcibly);
  }

  /** Freezes that member's machine until the other member is active. */
  public void freeze(String active) throws InterruptedException {
    FaultRepair thaw = testbed.machine(active).freeze();
    group.awaitActive(other(active));
    thaw.repair();
  }

  private static String other(String member) {
    return MEMBERS.get(1 - MEMBERS.indexOf(member));
  }
}
