package io.baton.jepsen.trials.sites;

import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.net.NamespaceNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * A network of hosts at several sites. The first letter of a host's name is its site. Packets
 * between sites are routed through a TUN device in this process's namespace, where a program delays
 * them.
 */
final class SiteNetwork implements AutoCloseable {
  /** The delay in each direction. */
  static final int DELAY_MILLIS = 40;

  private final NamespaceNetwork network;
  private final List<String> hosts;
  private final ChildProcess delay;

  /**
   * Creates the network. The shell's directory must contain {@code delay.py}, and gets the hosts
   * file.
   */
  SiteNetwork(OperatorShell shell, List<String> hosts) throws InterruptedException {
    this.network = new NamespaceNetwork();
    this.hosts = hosts;
    shell.run(
        """
        ip tuntap add wan mode tun
        ip link set wan txqueuelen 10000 up
        echo 1 >/proc/sys/net/ipv4/ip_forward
        for filter in /proc/sys/net/ipv4/conf/*/rp_filter; do echo 0 >$filter; done
        ip rule add iif br0 lookup 77
        ip route add default dev wan table 77
        """);
    for (String from : hosts) {
      for (String to : hosts) {
        if (!siteOf(from).equals(siteOf(to))) {
          shell.run(
              "%s ip route add %s via %s"
                  .formatted(
                      String.join(" ", enter(from)),
                      network.agent(to).bindHost(),
                      network.harnessHost()));
        }
      }
    }
    this.delay =
        ChildProcess.start(
            "delay",
            new ProcessBuilder(
                    "python3", "delay.py", "forward", "wan", String.valueOf(DELAY_MILLIS))
                .directory(shell.directory().toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT));
  }

  static String siteOf(String host) {
    return host.substring(0, 1);
  }

  /** Returns the prefix that runs a command in a host's network namespace. */
  List<String> enter(String host) {
    return network.agent(host).prefix();
  }

  /** Silently drops all packets between the matching hosts and the others. */
  FaultRepair isolate(Predicate<String> inside) {
    List<FaultRepair> repairs = new ArrayList<>();
    for (String from : hosts) {
      for (String to : hosts) {
        if (inside.test(from) != inside.test(to)) {
          repairs.add(network.cut(from, to));
        }
      }
    }
    return FaultRepair.all(repairs);
  }

  void heal() {
    network.heal();
  }

  @Override
  public void close() {
    delay.kill9();
  }
}
