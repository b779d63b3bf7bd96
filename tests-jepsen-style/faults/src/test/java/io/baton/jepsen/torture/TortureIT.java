package io.baton.jepsen.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Seed;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs the torture test with groups of every mode. It has the CPUs to itself, because it starts up
 * to twenty JVMs, and its lease TTLs are short.
 */
@Isolated
@Tag(Area.TORTURE)
@Requires({Need.NAMESPACES, Need.C_COMPILER})
final class TortureIT {
  @Test
  @Tag(Tier.GATE)
  void aSecuredClusterKeepsItsGuaranteesUnderRandomFaults() throws Exception {
    Path folder = torture("--minutes 2 --members 2 --tls");

    assertThat(Files.readString(folder.resolve("report.html"))).contains("exclusion");
    assertThat(Files.readAllLines(folder.resolve("history.jsonl")))
        .anyMatch(line -> line.contains("\"fault\""))
        .anyMatch(line -> line.contains("\"operation\""))
        .anyMatch(line -> isWrite(line, "g1", 0))
        .anyMatch(line -> isWrite(line, "g2", 1))
        .anyMatch(line -> isWrite(line, "g3", 11))
        .anyMatch(line -> isWrite(line, "g4", 1));
  }

  @Test
  @Tag(Tier.SOAK)
  @Requires(Need.RELEASES)
  void aSecuredClusterKeepsItsGuaranteesUnderEveryFault() throws Exception {
    torture(
        "--minutes "
            + Integer.getInteger("minutes", 8)
            + " --every-fault --tls --old-agents --restore");
  }

  @Test
  @Tag(Tier.SOAK)
  void fiveCoordinatorsKeepTheirGuaranteesBehindProxies() throws Exception {
    torture("--minutes 3 --coordinators 5 --members 2 --proxies");
  }

  @Test
  @Tag(Tier.SOAK)
  @Requires(Need.RELEASES)
  void fiveCoordinatorsOfMixedVersionsKeepTheirGuarantees() throws Exception {
    torture("--minutes 2 --coordinators 5 --members 2 --old-agents --old-coordinators 2");
  }

  @Test
  @Tag(Tier.SOAK)
  void theOnlyCoordinatorKeepsItsGuaranteesAndLosesItsDisk() throws Exception {
    torture("--minutes 1 --coordinators 1 --members 2 --mode active-passive --restore");
  }

  @Test
  @Tag(Tier.SOAK)
  void theIncidentsOfEachFaultHaveTheRightCauseAndDowntime() throws Exception {
    torture("--incidents --members 2 --workload exclusion");
  }

  /** The member's clock runs at a third of its rate, so two members may be active at once. */
  @Test
  @Tag(Tier.SOAK)
  void theFenceHoldsIfAClockExceedsTheDriftBound() throws Exception {
    torture("--minutes 2 --nemesis clock-wild --workload exclusion");
  }

  /** Returns the directory of the report. */
  private static Path torture(String arguments) throws Exception {
    TortureOptions options =
        TortureOptions.parse(arguments + " --bound-seconds 240 --seed " + Seed.get());
    assertThat(TortureMain.run(options, System.out))
        .as("the exit code of scripts/torture " + options.toCommandLine())
        .isZero();
    return options.folder();
  }

  private static boolean isWrite(String line, String group, int slot) {
    return line.contains("\"write\"")
        && line.contains("\"group\":\"" + group + "\"")
        && line.matches(".*\"slot\":" + slot + "\\D.*");
  }
}
