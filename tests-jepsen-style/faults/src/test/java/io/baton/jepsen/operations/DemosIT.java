package io.baton.jepsen.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.CommandResult;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Checkout;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the demos, which check their own results. They run alone, because they use short TTLs, and
 * may build the distribution again.
 */
@Tag(Tier.SOAK)
@Tag(Area.OPERATIONS)
@Requires({Need.POSTGRES, Need.HAPROXY})
@Isolated
@WithTestbed
final class DemosIT {
  @ParameterizedTest
  @ValueSource(strings = {"demo", "demo --secure", "demo --all", "demo-real", "demo-postgres"})
  void theDemoSucceeds(String command, Testbed testbed) {
    // Closing the test bed stops whatever a failed demo has left running.
    CommandResult result =
        testbed
            .machine("demo")
            .tryRun(List.of("bash", "-c", "\"$0\"/scripts/" + command, Checkout.root().toString()));
    System.out.println(result.output());
    assertThat(result.exitCode()).as("the exit code of scripts/" + command).isZero();
  }
}
