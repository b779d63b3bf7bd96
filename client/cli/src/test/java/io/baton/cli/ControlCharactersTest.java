package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonPrimitive;
import io.baton.cli.output.PlainYaml;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Noted;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * Verifies that no text from the cluster or from arguments can control the terminal or forge a
 * line.
 */
@Timeout(300)
final class ControlCharactersTest {
  private static final String TEXT = "a\u001b[2J\u009b\u0007\u202e\r\nforged";
  private static final String CONTROL = "[\\p{Cc}\\x{202E}&&[^\n]]|\nforged";
  private static final List<String> CALLS =
      List.of(
          "access list",
          "ack g",
          "apply -f -",
          "cluster raise-level",
          "coordinator add c --raft=h:1 --api=h:2",
          "coordinator list",
          "coordinator remove c",
          "drain g m",
          "explain g",
          "failover g",
          "group create g",
          "group delete g",
          "group describe g",
          "group diff -f -",
          "group set g --ttl=9s",
          "groups",
          "history",
          "history --handovers",
          "jobs",
          "jobs delete g j",
          "leases",
          "locks",
          "locks release g l",
          "members",
          "pause g",
          "resume g",
          "revoke g --reason=r",
          "status",
          "status g",
          "switchover g --no-wait",
          "timeline g --since=1970-01-01T00:00:00Z",
          "top",
          "undrain g m",
          "version",
          "watch --from-revision=1",
          "watch g --snapshot");

  @Tag(Tier.SOAK)
  @Tag(Area.OPERATIONS)
  @ParameterizedTest
  @ValueSource(strings = {"table", "wide", "json", "yaml"})
  void noFieldOfAResponseControlsTheTerminal(String format) throws IOException {
    List<String> unsafe = new ArrayList<>();
    Pattern withContext = Pattern.compile(".{0,60}(" + CONTROL + ")");
    try (EveryField coordinator = new EveryField(ControlCharactersTest::textOf)) {
      for (String call : CALLS) {
        String line = call + " --timeout=1m -o " + format + " -e " + coordinator.address();
        CommandRun run = CommandRun.withStdin("group: g", line.split(" "));
        withContext
            .matcher(run.out() + run.err())
            .results()
            .forEach(match -> unsafe.add(call + ": " + match.group().replaceAll(CONTROL, "?")));
      }
    }
    assertThat(unsafe).isEmpty();
  }

  @Test
  void topShowsThePauseReasonOnOneLine() {
    try (FakeCoordinator coordinator = new FakeCoordinator()) {
      coordinator.replies(
          GetStatusResponse.newBuilder()
              .setPaused(Noted.newBuilder().setActor(Actor.newBuilder().setReason(TEXT)))
              .build());
      assertThat(CommandRun.of("top", "--timeout=1m", "-e", coordinator.address()).out())
          .contains("forged")
          .doesNotContainPattern(CONTROL);
    }
  }

  @Test
  void anErrorEscapesTheArgumentThatItQuotes() {
    assertThat(CommandRun.of("version", TEXT).err())
        .contains("\\u001b")
        .doesNotContainPattern(CONTROL);
  }

  @ParameterizedTest
  @ValueSource(strings = {TEXT, "a\u202eb", "a\u0085b", "a\u2028b", "a\nb"})
  void yamlKeepsTheValue(String value) {
    String yaml = PlainYaml.of(new JsonPrimitive(value));
    assertThat(yaml).matches("[ -~]+");
    assertThat(new Load(LoadSettings.builder().build()).loadFromString(yaml)).isEqualTo(value);
  }

  /** Line feeds are tested only in free text, because the coordinator validates names and ids. */
  private static String textOf(String field) {
    return field.matches(".*(reason|address|detail|host|zone|text|message|warning|version|value).*")
        ? TEXT
        : TEXT.replace("\n", "");
  }
}
