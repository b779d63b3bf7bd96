package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The mistakes for which {@code baton run -f} refuses a file. ServiceFileIT runs one. */
@Timeout(30)
final class ServiceFileTest {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          lingr: 1s           | :4:3: unknown key 'run.lingr' (did you mean 'run.linger'?)
          install: true       | :4:3: unknown key 'run.install'
          linger: soon        | :4:11: run.linger: 'soon' is not a duration
          warm: yes           | :4:9: run.warm: 'yes' is not true or false
          zone: [a, b]        | :4:9: run.zone: expected a single value
          metadata: a         | :4:13: run.metadata: expected keys and values
          user: a b           | :4:9: run.user: 'a b' is not the name of a user
          zone: ${UNSET}      | :4:9: run.zone: ${UNSET} is not set
          survive-outages: true | :4:3: run.survive-outages: needs on-coordinator-loss
          environment: {a-b: c} | :4:3: --environment: 'a-b' is not the name of a variable
          environment: {BATON_ZONE: c} | :4:3: --environment: BATON_ZONE
          weight: 0           | :4:3: --weight: 0 is not between 1 and 1000
          ip: [192.0.2.10/24] | :4:3: --ip and --dev must be used together
          """)
  void aMistakeNamesItsLine(String line, String error) throws IOException {
    assertThat(refusal("group: web\nrun:\n  command: [work]\n  " + line + "\n"))
        .contains("web.yaml" + error);
  }

  /** The weight makes {@code baton run} exit even if it accepts the command. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ./show.sh --name "a b"    | write [./show.sh, --name, 'a b']
          ["./show.sh --port 80"]   | write [./show.sh, --port, 80]
          ["show ${HOSTNAME}", it's] | write [show, '${HOSTNAME}', 'it''s']
          cd /srv && ./show.sh      | write [sh, -c, 'cd /srv && ./show.sh']
          [echo, "$${HOSTNAME}"]    | write ${DOLLAR:-$}{NAME}
          """)
  void aCommandThatWouldBeMisreadIsRefusedWithItsCorrection(String command, String correction)
      throws IOException {
    assertThat(refusal("group: web\nrun:\n  weight: 0\n  command: " + command + "\n"))
        .contains("web.yaml:4:", "run.command: ", correction);
  }

  @Test
  void aProgramMayHaveSpacesInItsPath() throws IOException {
    Path program = Files.createFile(directory.resolve("my program"));
    assertThat(refusal("group: web\nrun: {weight: 0, command: ['" + program + "']}\n"))
        .contains("--weight");
  }

  @Test
  void theFileMustDescribeOneService() throws IOException {
    assertThat(refusal("group: web\n---\ngroup: db\n"))
        .contains(":3:1: a service file has one group");
    assertThat(refusal("group: web\n")).contains("missing COMMAND");
    assertThat(refusal("group: web\n", "db")).contains("describes the group web, not db");
    assertThat(refusal("#".repeat(2 << 20))).contains("larger than");
  }

  @Test
  void theCommandLineOverridesTheFile() throws IOException {
    assertThat(refusal("group: web\nrun: {command: [work], weight: 0}\n", "--weight=1001"))
        .startsWith("baton: --weight: 1001 is not between");
  }

  @Test
  void rootDoesNotRunTheServiceOfAnotherUser() throws IOException {
    boolean isRoot = "root".equals(System.getProperty("user.name"));
    assertThat(refusal("group: web\nrun: {user: stranger}\n"))
        .contains(isRoot ? "must not run as root" : "an installed service runs as stranger");
  }

  private String refusal(String text, String... more) throws IOException {
    Path file = Files.writeString(directory.resolve("web.yaml"), text);
    try (FakeCoordinator coordinator = new FakeCoordinator()) {
      Stream<String> words = Stream.of("-e", coordinator.address(), "run", "-f", file.toString());
      CommandRun run = CommandRun.of(Stream.concat(words, Stream.of(more)).toArray(String[]::new));
      assertThat(run.code()).as(run.err()).isEqualTo(2);
      return run.err();
    }
  }
}
