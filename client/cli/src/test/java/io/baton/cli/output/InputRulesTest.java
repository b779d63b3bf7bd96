package io.baton.cli.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.cli.command.group.SpecFiles;
import io.baton.proto.v1.GroupSpec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Map;
import org.junit.jupiter.api.Test;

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

  private GroupSpec read(String file, Map<String, String> environment) {
    PrintStream out = new PrintStream(diagnostics, true, UTF_8);
    ProcessStreams streams =
        new ProcessStreams(
            out, out, new ByteArrayInputStream(file.getBytes(UTF_8)), false, environment);
    return SpecFiles.read("-", streams).get(0).spec();
  }
}
