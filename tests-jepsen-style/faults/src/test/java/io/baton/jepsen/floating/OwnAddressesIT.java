package io.baton.jepsen.floating;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Member;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A floating address never affects the addresses and routes of the machine that holds it. */
@Tag(Area.NETWORK)
@Requires({Need.ROOT, Need.NAMESPACES})
@WithTestbed
final class OwnAddressesIT {
  private static final String FLOATING = "192.0.2.10";
  private static final String CONFIGURE =
      "ip address add 192.0.2.1/24 dev lan; ip route add 198.51.100.0/24 via 192.0.2.254";

  private Machine machine;
  private Member member;

  /** The member reaches the coordinator through another interface than the floating address's. */
  @BeforeEach
  void createInterface(Testbed testbed) throws InterruptedException {
    testbed.startCluster(1);
    testbed.createGroup("web", GroupSpec.newBuilder().setTtlMillis(10_000).build());
    member = testbed.member("web", "a").options("--ip=" + FLOATING + "/24", "--dev=lan");
    machine = member.machine();
    machine.run(
        """
        ip link add lan type veth peer name switch; ip link set lan up; ip link set switch up
        for scope in all lan; do echo 0 >/proc/sys/net/ipv4/conf/$scope/promote_secondaries; done
        """);
  }

  @Test
  @Tag(Tier.GATE)
  void aStopLeavesAnAddressThatWasAddedAfterTheFloatingOne() throws Exception {
    SupervisorProcess supervisor = holdThroughAFlush();

    supervisor.close();

    assertOwnConfiguration();
  }

  @Test
  @Tag(Tier.SOAK)
  void anExpiryLeavesAnAddressThatWasAddedAfterTheFloatingOne() throws Exception {
    SupervisorProcess supervisor = holdThroughAFlush();

    supervisor.killNode();

    ProbedNetwork.await("the address to expire", () -> !hasFloatingAddress());
    assertOwnConfiguration();
  }

  /** Flushes the interface and configures it again, as a DHCP client does. */
  private SupervisorProcess holdThroughAFlush() throws InterruptedException {
    machine.run(CONFIGURE);
    SupervisorProcess supervisor = member.startActive(List.of());
    machine.run("ip -4 address flush dev lan");
    ProbedNetwork.await("the address to return", this::hasFloatingAddress);
    machine.run(CONFIGURE);
    return supervisor;
  }

  @Test
  @Tag(Tier.SOAK)
  void anAddressThatACrashedSupervisorLeftBehindExpiresAlone() throws Exception {
    machine.run("ip address add " + FLOATING + "/32 dev lan; " + CONFIGURE);
    SupervisorProcess supervisor = member.start(List.of());
    ProbedNetwork.await("the wait", () -> machine.readLog("web.a").contains("waiting up to"));

    machine.run("ip address change " + FLOATING + "/32 dev lan valid_lft 1 preferred_lft 1");

    ProbedNetwork.await("the address", () -> machine.readLog("web.a").contains("added"));
    supervisor.close();
    assertOwnConfiguration();
  }

  @Test
  @Tag(Tier.SOAK)
  void theSubnetHasARouteOnlyWhileTheInterfaceHasNoOtherAddressInIt() throws Exception {
    machine.run("ip address add 203.0.113.1/24 dev lan");
    SupervisorProcess supervisor = member.startActive(List.of());
    assertThat(routeToNeighbor()).contains("dev lan src " + FLOATING);

    machine.run("ip address add 192.0.3.1/16 dev lan");
    ProbedNetwork.await("the own route", () -> routeToNeighbor().contains("src 192.0.3.1"));
    machine.run("ip address del 192.0.3.1/16 dev lan");
    ProbedNetwork.await("the route", () -> routeToNeighbor().contains("src " + FLOATING));

    supervisor.killNode();
    ProbedNetwork.await("the address to expire", () -> !hasFloatingAddress());
    assertThat(machine.run("ip -4 route show dev lan"))
        .startsWith("203.0.113.0/24")
        .hasLineCount(1);
  }

  private String routeToNeighbor() {
    return machine.tryRun(List.of("ip", "route", "get", "192.0.2.20")).output();
  }

  private boolean hasFloatingAddress() {
    return !machine.run("ip address show to " + FLOATING).isEmpty();
  }

  private void assertOwnConfiguration() {
    assertThat(machine.run("ip -4 -brief address show dev lan")).endsWith(" 192.0.2.1/24");
    assertThat(machine.run("ip -4 route show dev lan").lines().map(String::strip))
        .containsExactly(
            "192.0.2.0/24 proto kernel scope link src 192.0.2.1",
            "198.51.100.0/24 via 192.0.2.254");
  }
}
