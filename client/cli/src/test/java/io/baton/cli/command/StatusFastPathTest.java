package io.baton.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.cli.command.inspect.StatusCommand;
import io.baton.cli.output.ProcessStreams;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class StatusFastPathTest {
  private static final ProcessStreams STREAMS =
      new ProcessStreams(System.out, System.err, InputStream.nullInputStream(), false, Map.of());
  private static final List<String> PARTS =
      List.of(
          "status",
          "jobs",
          "true",
          "",
          "--check",
          "--local",
          "-e a:1",
          "--endpoints b:2",
          "-e",
          "-o json=v2",
          "--output none",
          "--timeout 2s",
          "--timeout 0s",
          "--",
          "-h");

  @Test
  void acceptsTheFormsThatMonitoringUses() {
    for (String line :
        List.of("status", "status jobs --check", "-e a:1 status -o json --timeout 1s")) {
      assertThat(StatusFastPath.parse(STREAMS, line.split(" ", -1))).as(line).isPresent();
    }
  }

  @Test
  void agreesWithPicocliOnEveryCommandLineThatItAccepts() {
    for (String first : PARTS) {
      for (String second : PARTS) {
        for (String third : PARTS) {
          String[] words = String.join(" ", first, second, third).split(" ", -1);
          StatusFastPath.parse(STREAMS, words).ifPresent(fast -> compareWithPicocli(fast, words));
        }
      }
    }
  }

  private static void compareWithPicocli(StatusCommand fast, String[] words) {
    CommandLine.ParseResult parsed = BatonCommand.commandLine(STREAMS, words).parseArgs(words);

    assertThat(fast)
        .as(String.join(" ", words))
        .usingRecursiveComparison()
        .ignoringFields("context.streams", "context.options.spec", "parsed")
        .isEqualTo(parsed.subcommand().commandSpec().userObject());
  }
}
