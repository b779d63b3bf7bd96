package io.baton.jepsen.floating;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.Machine;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The addresses move between machines 0 and 1. */
final class AddressHandoverIT extends AddressTestBase {
  /**
   * The client sends nothing to the addresses, and its kernel ignores the replies to the probes.
   * Only an announcement can therefore update its neighbor cache.
   */
  @Test
  void theNewHolderAnnouncesTheAddresses() throws InterruptedException {
    BatonGroup group = startPair(List.of(), member -> member);
    int holder = group.awaitSettled();
    for (AddressFamily family : AddressFamily.values()) {
      network
          .client()
          .run(
              "ip neighbor replace %s dev eth0 lladdr %s nud reachable"
                  .formatted(family.address(), ProbedNetwork.mac(holder)));
    }
    group.switchover(holder, 1 - holder);
    for (AddressFamily family : AddressFamily.values()) {
      ProbedNetwork.await(
          "the client's cache entry for " + family.address() + " to follow",
          () ->
              network
                  .client()
                  .run("ip neighbor show to " + family.address())
                  .contains(ProbedNetwork.mac(1 - holder)));
    }
  }

  /** Runs as root without a command, and as an ordinary user with one. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theHolderRenewsTheAddressesAndRemovesThemBeforeItExits(boolean root)
      throws InterruptedException {
    BatonGroup group =
        root
            ? startPair(List.of(), member -> member)
            : startPair(
                List.of("sleep", "infinity"), member -> asUser(member, "+net_admin,+net_raw"));
    int holder = group.awaitSettled();
    long start = System.nanoTime();
    // Observe the addresses for longer than any lifetime that fits into the TTL.
    Thread.sleep(5000);
    assertThat(network.history().soleHolderSince(start)).hasValue(holder);

    group.member(holder).close();

    assertThat(AddressFamily.values())
        .allMatch(family -> family.showOn(network.machine(holder)).isEmpty());
    network.awaitHolder(List.of(1 - holder));
  }

  /**
   * The addresses are on a second interface, so the holder can still renew its lease when that link
   * goes down.
   */
  @Test
  void theAddressesLeaveALinkThatIsDown() throws InterruptedException {
    BatonGroup group = newGroup(List.of());
    for (int machine : List.of(0, 1)) {
      Machine host = network.machine(machine);
      // This link is not on the bridge, so the address lists must show the holder.
      host.run("ip link add eth1 up type veth peer name cable; ip link set cable up");
      String ipv4 = "--ip=" + AddressFamily.IPV4.address() + "/32";
      String ipv6 = "--ip=" + AddressFamily.IPV6.address() + "/128";
      group.start(machine, group.builder(machine).options(ipv4, ipv6, "--dev=eth1"));
      awaitConfiguredOnlyOn(0);
    }
    network.machine(0).run("ip link set eth1 down");
    awaitConfiguredOnlyOn(1);
    network.machine(0).run("ip link set eth1 up");
    // This interface stays up, but loses its carrier.
    network.machine(1).run("ip link set cable down");
    awaitConfiguredOnlyOn(0);
  }

  private void awaitConfiguredOnlyOn(int machine) throws InterruptedException {
    ProbedNetwork.await(
        "the addresses to be only on " + network.machine(machine).name(),
        () ->
            Stream.of(AddressFamily.values())
                .allMatch(family ->
                    !family.showOn(network.machine(machine)).isEmpty()
                        && family.showOn(network.machine(1 - machine)).isEmpty()));
  }
}
