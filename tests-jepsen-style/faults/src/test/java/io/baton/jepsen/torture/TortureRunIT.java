package io.baton.jepsen.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.TemporaryDirectories;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs a short torture test of every group mode. It needs no root privileges, because it injects
 * network faults with proxies between the processes.
 */
@Timeout(600)
@Tag(Tier.SOAK)
@Tag(Area.TORTURE)
final class TortureRunIT {
  private static final Path FOLDER = Path.of("target", "torture-it");

  @Test
  void aClusterKeepsItsGuaranteesUnderFaults() throws InterruptedException, IOException {
    TemporaryDirectories.delete(FOLDER);
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
    TortureOptions options =
        TortureOptions.parse(
            List.of(
                "--minutes",
                "0.4",
                "--seed",
                "3",
                "--members",
                "2",
                "--bound-seconds",
                "240",
                "--folder",
                FOLDER.toString()));

    int status = TortureMain.run(options, out);

    assertThat(status).as(output.toString(StandardCharsets.UTF_8)).isZero();
    assertThat(output.toString(StandardCharsets.UTF_8)).contains("skipped: disk-full");
    assertThat(Files.readString(FOLDER.resolve("report.html"))).contains("exclusion");
    assertThat(Files.readAllLines(FOLDER.resolve("history.jsonl")))
        .anyMatch(line -> line.contains("\"fault\""))
        .anyMatch(line -> line.contains("\"operation\""))
        .anyMatch(line -> isWrite(line, "g1", 0))
        .anyMatch(line -> isWrite(line, "g2", 1))
        .anyMatch(line -> isWrite(line, "g3", 11))
        .anyMatch(line -> isWrite(line, "g4", 1));
  }

  private static boolean isWrite(String line, String group, int slot) {
    return line.contains("\"write\"")
        && line.contains("\"group\":\"" + group + "\"")
        && line.matches(".*\"slot\":" + slot + "\\D.*");
  }
}
