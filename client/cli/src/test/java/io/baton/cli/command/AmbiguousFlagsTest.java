package io.baton.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.cli.output.ProcessStreams;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AmbiguousFlagsTest {
  @ParameterizedTest
  @CsvSource({
    "group create g, --ttl=5s 10s, more than one duration",
    "locks release, --timeout=1.500m, is ambiguous",
    "certs init, --valid=3M, minutes or months",
    "certs issue a, --valid=1.500h, is ambiguous",
    "history, --since=30M, not a valid time"
  })
  void anAmbiguousFlagIsRefused(String subcommand, String flag, String cause) {
    String[] words = (subcommand.replace(' ', '|') + "|" + flag).split("[|]", -1);
    PrintStream out = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
    ProcessStreams streams =
        new ProcessStreams(out, out, InputStream.nullInputStream(), false, Map.of());

    assertThatThrownBy(() -> BatonCommand.commandLine(streams, words).parseArgs(words))
        .hasMessageContainingAll("Invalid value", cause);
  }
}
