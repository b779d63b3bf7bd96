package io.baton.simulation.model;

import static io.baton.simulation.model.ModelSources.BOOTSTRAP;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the Spin model of the bootstrap: two members are never active, whichever disks are lost.
 * That must fail if any one rule is omitted.
 */
@Tag(Area.SIMULATION)
@Requires(Need.SPIN)
final class BootstrapModelTest {
  private static final int MAX_DEPTH = 100_000;

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"ONE_COORDINATOR", "THREE_COORDINATORS"})
  @Tag(Tier.GATE)
  void lostDisksNeverMakeTwoMembersActive(String configuration) throws IOException {
    Spin.Search search =
        new Spin(BOOTSTRAP, directory, List.of(configuration)).searchAll(MAX_DEPTH);

    System.out.printf("%s: no violation in %,d states%n", configuration, search.states());
  }

  @ParameterizedTest
  @CsvSource({
    "ONE_COORDINATOR, BootstrapNeedsOrder",
    "THREE_COORDINATORS, BootstrapNeedsOrder",
    "ONE_COORDINATOR, OrderIsOnTheDisk",
    "THREE_COORDINATORS, ClusterEndsOrder"
  })
  @Tag(Tier.SOAK)
  void omittingARuleLetsASecondClusterStartASecondWorker(String configuration, String rule)
      throws IOException {
    assertThat(findPath(configuration, "OMIT=" + rule))
        .anyMatch(step -> step.startsWith("Cluster 1 makes"))
        .anyMatch(step -> step.startsWith("Cluster 2 makes"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ONE_COORDINATOR", "THREE_COORDINATORS"})
  @Tag(Tier.SOAK)
  void anOperatorCanStillRebuildALostCluster(String configuration) throws IOException {
    assertThat(findPath(configuration, "FIND=RebuiltClusterServes"))
        .contains("Cluster 2 makes A active");
  }

  private List<String> findPath(String... macros) throws IOException {
    List<String> steps = new Spin(BOOTSTRAP, directory, List.of(macros)).findShortestPath();
    Spin.print(String.join(" ", macros), steps);
    return steps;
  }
}
