package io.baton.jepsen.floating;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares failover times and overlaps with Keepalived's, and measures the kernel's expiry. */
@Tag(Tier.BENCHMARK)
@Tag(Area.NETWORK)
@Requires({Need.ROOT, Need.NAMESPACES, Need.PYTHON})
@WithTestbed
final class FloatingIpBenchmark {
  /** Both systems get the same faults. Keepalived's overlaps end only because the fault does. */
  @ParameterizedTest
  @ValueSource(strings = {"Baton", "Keepalived"})
  @Requires(Need.KEEPALIVED)
  void faults(String system, Testbed testbed) throws Exception {
    ProbedNetwork network = new ProbedNetwork(testbed);
    boolean baton = system.equals("Baton");
    AddressManager manager =
        baton
            ? BatonGroup.startEverywhere(network, GroupSpec.getDefaultInstance())
            : KeepalivedGroup.startEverywhere(network);

    FaultTable table = AddressTrial.run(network, manager, AddressTrial.series(200));

    System.out.printf("%s%n%n%s%n%s", system, table.markdown(), FaultTable.LEGEND);
    network.assertNoGap();
    if (baton) {
      network.assertNoOverlap();
    }
  }

  /** Baton's address lifetimes allow for a kernel that is up to 1.2 s late. */
  @Test
  void lateness(Testbed testbed) throws Exception {
    String table = testbed.machine("a").run(ProbedNetwork.python("lateness.py"));

    System.out.println(table);
    assertThat(Double.parseDouble(table.substring(table.lastIndexOf('\n'))))
        .isLessThanOrEqualTo(1.2);
  }
}
