package io.baton.jepsen.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.time.Instant;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Stalls or fails each kind of file operation, in each role and phase, and kills the coordinator
 * meanwhile. Afterwards it must start and catch up without an operator, all coordinators must have
 * the same state with every acknowledged write, and no watch may have delivered an event that did
 * not happen. The simulation replaces Ratis and the files, so only real processes can show this.
 *
 * <p>{@code -Dsweep=REGEX} selects cases by name, such as {@code "STALL TRUNCATION DEPOSED"}.
 */
@Tag(Tier.SOAK)
@Tag(Area.COORDINATORS)
@Requires(Need.C_COMPILER)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class DiskFaultSweepIT {
  private static final int MAX_ATTEMPTS = 10;

  private SweepCluster cluster;

  static Stream<DiskFault> faults() {
    Pattern selected = Pattern.compile(System.getProperty("sweep", ""));
    return DiskFault.all().stream().filter(fault -> selected.matcher(fault.toString()).find());
  }

  @BeforeAll
  void start() throws Exception {
    cluster = new SweepCluster();
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("faults")
  void aCoordinatorThatIsKilledDuringADiskFaultRecoversTheCommittedState(DiskFault fault)
      throws Exception {
    try {
      for (int attempt = 1; !runAndVerify(fault); attempt++) {
        assertThat(attempt).as("attempts to reach the operation").isLessThan(MAX_ATTEMPTS);
      }
    } catch (RuntimeException | AssertionError e) {
      String message = fault + " failed; the files are in " + cluster.nodes.directory();
      System.out.println(message + ": " + e);
      cluster.testbed.keepFiles();
      cluster.close();
      cluster = new SweepCluster();
      throw new AssertionError(message, e);
    }
  }

  private boolean runAndVerify(DiskFault fault) throws Exception {
    System.out.println(Instant.now() + " " + fault);
    try (SweepClient client = new SweepClient(cluster)) {
      boolean trapped = new FaultScenario(cluster, client, fault).run();
      client.verify();
      return trapped;
    }
  }
}
