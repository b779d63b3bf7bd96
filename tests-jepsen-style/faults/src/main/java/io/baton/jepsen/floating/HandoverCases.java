package io.baton.jepsen.floating;

import java.util.List;
import java.util.stream.Stream;

/** Cases in which the addresses move between machines 0 and 1. */
final class HandoverCases {
  private HandoverCases() {}

  /**
   * The client sends nothing to the addresses, and its kernel ignores the replies to the probes.
   * Only an announcement can therefore update its neighbor cache.
   */
  static void announcement(CaseContext context) throws InterruptedException {
    Lab lab = context.lab();
    BatonGroup group = context.startPair(List.of());
    int holder = group.awaitSettled();
    for (AddressFamily family : AddressFamily.values()) {
      lab.client()
          .run(
              "ip neighbor replace %s dev eth0 lladdr %s nud reachable"
                  .formatted(family.address(), lab.machine(holder).mac()));
    }
    group.switchover(holder, 1 - holder);
    for (AddressFamily family : AddressFamily.values()) {
      Lab.await(
          "the client's cache entry for " + family.address() + " to follow",
          () ->
              lab.client()
                  .run("ip neighbor show to " + family.address())
                  .contains(lab.machine(1 - holder).mac()));
    }
  }

  /**
   * The holder renews the addresses without interruption, and removes them before it exits on
   * SIGTERM.
   */
  static void shutdown(CaseContext context, List<String> wrapper, String... arguments)
      throws InterruptedException {
    Lab lab = context.lab();
    BatonGroup group = context.startPair(wrapper, arguments);
    int holder = group.awaitSettled();
    long start = System.nanoTime();
    // Observe the addresses for longer than any lifetime that fits into the TTL.
    Thread.sleep(5000);
    context.check(
        lab.history().soleHolderSince(start).isPresent(),
        "the addresses were interrupted without a fault");
    group.member(holder).close();
    for (AddressFamily family : AddressFamily.values()) {
      context.check(
          lab.machine(holder).showAddress(family).isEmpty(),
          family.address() + " remained after a graceful shutdown");
    }
    lab.awaitHolder(List.of(1 - holder));
  }

  /**
   * The addresses are on a second interface, so the holder can still renew its lease when that link
   * goes down.
   */
  static void linkDown(CaseContext context) throws InterruptedException {
    Lab lab = context.lab();
    BatonGroup group = context.newGroup();
    for (int machine : List.of(0, 1)) {
      LabHost host = lab.machine(machine);
      // This link is not on the bridge, so the address lists must show the holder.
      host.run("ip link add eth1 up type veth peer name cable; ip link set cable up");
      group.start(
          machine,
          BatonGroup.batonRun(
              host,
              context.cluster(),
              List.of(),
              context.name(),
              List.of(
                  "--ip",
                  AddressFamily.IPV4.address() + "/32",
                  "--ip",
                  AddressFamily.IPV6.address() + "/128",
                  "--dev",
                  "eth1")));
      awaitConfiguredOnlyOn(lab, 0);
    }
    try {
      lab.machine(0).run("ip link set eth1 down");
      awaitConfiguredOnlyOn(lab, 1);
      lab.machine(0).run("ip link set eth1 up");
      // This interface stays up, but loses its carrier.
      lab.machine(1).run("ip link set cable down");
      awaitConfiguredOnlyOn(lab, 0);
    } finally {
      for (int machine : List.of(0, 1)) {
        lab.machine(machine).run("ip link delete eth1");
      }
    }
  }

  private static void awaitConfiguredOnlyOn(Lab lab, int machine) throws InterruptedException {
    Lab.await(
        "the addresses to be only on " + lab.machine(machine).name(),
        () ->
            Stream.of(AddressFamily.values())
                .allMatch(
                    family ->
                        !lab.machine(machine).showAddress(family).isEmpty()
                            && lab.machine(1 - machine).showAddress(family).isEmpty()));
  }
}
