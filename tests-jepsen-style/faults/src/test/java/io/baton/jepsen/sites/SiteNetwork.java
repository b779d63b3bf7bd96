package io.baton.jepsen.sites;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.testbed.Testbed;
import java.util.List;

/**
 * Delays the packets between sites. The first letter of a machine's name is its site. These packets
 * are routed through a TUN device in this process's namespace, where a program holds them back.
 */
final class SiteNetwork {
  /** The delay in each direction. */
  private static final int DELAY_MILLIS = 40;

  private SiteNetwork() {}

  static String siteOf(Machine machine) {
    return machine.name().substring(0, 1);
  }

  /** Adds the delay between the test bed's machines, and verifies it. */
  static void delay(Testbed testbed, OperatorShell tools) throws InterruptedException {
    tools.run(
        """
        ip tuntap add wan mode tun
        ip link set wan txqueuelen 10000 up
        echo 1 >/proc/sys/net/ipv4/ip_forward
        for filter in /proc/sys/net/ipv4/conf/*/rp_filter; do echo 0 >$filter; done
        ip rule add iif br0 lookup 77
        ip route add default dev wan table 77
        """);
    testbed.closeAfterwards(() -> tools.run("ip rule del iif br0 lookup 77; ip link del wan"));
    String script = tools.directory().resolve("delay.py").toString();
    ProcessBuilder forward =
        new ProcessBuilder("python3", script, "forward", "wan", String.valueOf(DELAY_MILLIS));
    testbed.closeAfterwards(
        ChildProcess.start("delay", forward.redirectError(ProcessBuilder.Redirect.INHERIT))::kill9);

    String router = testbed.machines().network().harnessHost();
    List<Machine> all = testbed.machines().all();
    for (Machine from : all) {
      remoteAddresses(from, all).forEach(to -> from.run("ip route add " + to + " via " + router));
    }
    for (Machine from : all) {
      String measure =
          "python3 " + script + " measure " + String.join(" ", remoteAddresses(from, all));
      assertThat(from.run(measure).lines().map(Double::valueOf))
          .as("the round trips from %s to other sites", from)
          .isNotEmpty()
          .allMatch(millis -> millis >= 2 * DELAY_MILLIS);
    }
  }

  private static List<String> remoteAddresses(Machine from, List<Machine> all) {
    return all.stream()
        .filter(to -> !siteOf(to).equals(siteOf(from)))
        .map(Machine::address)
        .toList();
  }

  /** Silently drops all packets between one site and the others. */
  static FaultRepair disconnect(String site, List<Machine> all) {
    List<Machine> others = all.stream().filter(other -> !siteOf(other).equals(site)).toList();
    return FaultRepair.all(
        all.stream()
            .filter(one -> siteOf(one).equals(site))
            .map(one -> one.partitionFrom(others))
            .toList());
  }
}
