package io.baton.jepsen.floating;

import io.baton.jepsen.testbed.Member;
import io.baton.jepsen.testbed.OrdinaryUser;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/**
 * Gives each test a coordinator, and asserts that no address answers from two machines meanwhile.
 */
@Tag(Tier.SOAK)
@Tag(Area.NETWORK)
@Requires({Need.ROOT, Need.NAMESPACES, Need.PYTHON})
@WithTestbed
abstract class AddressTestBase {
  Testbed testbed;
  ProbedNetwork network;

  @BeforeEach
  void startProbes(Testbed given) throws Exception {
    testbed = given;
    network = new ProbedNetwork(testbed);
    testbed.startCluster(1);
  }

  @AfterEach
  void checkProbes() throws InterruptedException {
    network.assertNoOverlap();
    network.assertNoGap();
  }

  BatonGroup newGroup(List<String> command) {
    return new BatonGroup(network, GroupSpec.getDefaultInstance(), command);
  }

  /** Starts members on machines 0 and 1, without waiting for them. */
  BatonGroup startPair(List<String> command, UnaryOperator<Member> settings) {
    BatonGroup group = newGroup(command);
    for (int machine : List.of(0, 1)) {
      group.start(
          machine,
          settings.apply(group.builder(machine).options(BatonGroup.addressOptions("eth0"))));
    }
    return group;
  }

  /** Lets a member run as nobody, with ambient capabilities such as {@code +net_raw}. */
  static Member asUser(Member member, String capabilities) {
    return member.from(OrdinaryUser.distribution()).launchedBy(OrdinaryUser.prefix(capabilities));
  }
}
