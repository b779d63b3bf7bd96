package io.baton.cli.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.cli.command.BatonCommand;
import io.baton.cli.command.group.SpecFiles;
import io.baton.proto.v1.GroupSpec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class InputRulesTest {
  private static final Map<String, String> LENIENT = Map.of("BATON_INPUT", "lenient");

  private final ByteArrayOutputStream diagnostics = new ByteArrayOutputStream();

  @Test
  void onRequestAGroupFileIsReadAsInRelease020() {
    String file = "{group: g, history: 90M, ttl: 500ms 2s, zones: [$EAST, '{{a}}', !zone west]}";
    assertThatThrownBy(() -> read(file, Map.of())).hasMessageContaining("YAML tag");

    GroupSpec spec = read(file, LENIENT);

    assertThat(spec.getHistoryMillis()).isEqualTo(90 * 60_000);
    assertThat(spec.getTtlMillis()).isEqualTo(2_500);
    assertThat(spec.getPreference().getZonesList()).containsExactly("$EAST", "{{a}}", "west");
    assertThat(diagnostics.toString(UTF_8).lines())
        .hasSize(5)
        .allMatch(line -> line.startsWith("baton: warning: stdin:1:"));
  }

  @Test
  void onRequestARedirectedCommandAsksNoQuestions() {
    assertThat(InputRules.isInteractive(true, false, Map.of())).isTrue();
    assertThat(InputRules.isInteractive(true, false, LENIENT)).isFalse();
    assertThat(InputRules.isInteractive(true, true, LENIENT)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "status, --timeout=30s 1m, 90s",
    "group create g, --ttl=5s 10s, 15s",
    "locks release, --timeout=1.500m, 90s",
    "certs init, --valid=3M, 3m",
    "certs issue a, --valid=1.500h, 90m",
    "history, --since=30M, 30m"
  })
  void onRequestAFlagIsReadAsInRelease020(String subcommand, String flag, String reading) {
    String[] words = (subcommand.replace(' ', '|') + "|" + flag).split("[|]", -1);
    assertThatThrownBy(
            () -> BatonCommand.commandLine(streams("", Map.of()), words).parseArgs(words))
        .hasMessageContaining("Invalid value");

    BatonCommand.commandLine(streams("", LENIENT), words).parseArgs(words);

    assertThat(diagnostics.toString(UTF_8).strip())
        .hasLineCount(1)
        .startsWith("baton: warning: ")
        .endsWith("it is read as " + reading);
  }

  private GroupSpec read(String file, Map<String, String> environment) {
    return SpecFiles.read("-", streams(file, environment)).get(0).spec();
  }

  private ProcessStreams streams(String file, Map<String, String> environment) {
    PrintStream out = new PrintStream(diagnostics, true, UTF_8);
    return new ProcessStreams(
        out, out, new ByteArrayInputStream(file.getBytes(UTF_8)), false, environment);
  }
}
