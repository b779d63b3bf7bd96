package io.baton.jepsen.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.machine.CommandResult;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Checkout;
import io.baton.testing.FreePorts;
import io.baton.testing.Need;
import io.baton.testing.Programs;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs the tests among the {@link BrowserScripts}.
 *
 * <p>With {@code -Dscreenshots=docs/images}, they also write the manual's screenshots, which are
 * compressed if pngquant is installed.
 *
 * <p>The page's headline, problems and table must agree after every update.
 */
@Tag(Tier.SOAK)
@Tag(Area.OPERATIONS)
@Requires(Need.CHROMIUM)
@Isolated
@WithTestbed
final class StatusPageIT {
  @Test
  void operatorsUseASecuredCluster(Testbed testbed) throws IOException {
    Machine machine = testbed.machine("browser");
    String option = System.getProperty("screenshots", "");
    Path screenshots = option.isEmpty() ? machine.directory() : Checkout.root().resolve(option);
    runTests(machine, "secured.test.js", Files.createDirectories(screenshots));
    if (!option.isEmpty() && Programs.find("pngquant").isPresent()) {
      machine.run("pngquant --force --nofs --strip --ext .png '" + screenshots + "'/status-*.png");
    }
  }

  @Test
  void thePageShowsProblemsLocksAndLostHolders(Testbed testbed) {
    Machine machine = testbed.machine("browser");
    runTests(machine, "diagnosis.test.js", machine.directory());
  }

  @Test
  void thePageShowsOnlyWhatIsRecorded(Testbed testbed) {
    Machine machine = testbed.machine("browser");
    runTests(machine, "records.test.js", machine.directory());
  }

  @Test
  void thePageStaysResponsiveWithFiveThousandGroups(Testbed testbed) {
    Machine machine = testbed.machine("browser");
    runTests(machine, "many.test.js", machine.directory());
  }

  private static void runTests(Machine machine, String file, Path screenshots) {
    List<String> command = new ArrayList<>(BrowserScripts.install(machine));
    command.addAll(
        List.of(
            "BATON_COMMAND=" + ClusterPlan.of(1).home().resolve("bin/baton"),
            "BATON_JAVA=" + Path.of(System.getProperty("java.home"), "bin/java"),
            "BATON_CLASSPATH=" + System.getProperty("java.class.path"),
            "BATON_PORTS="
                + FreePorts.free(9).stream().map(String::valueOf).collect(Collectors.joining(",")),
            "BATON_PAGE="
                + Checkout.root()
                    .resolve("coordinator/server/src/main/resources/io/baton/coordinator/ui"),
            "BATON_SCREENSHOTS=" + screenshots,
            "node",
            "--test",
            "--test-reporter=spec",
            file));
    CommandResult result = machine.tryRun(command);
    System.out.println(result.output());
    assertThat(result.exitCode()).as("the exit code of " + file).isZero();
  }
}
