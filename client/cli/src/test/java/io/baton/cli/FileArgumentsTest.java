package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class FileArgumentsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "certs init --ca -",
        "certs issue a --to -",
        "recover --to -",
        "recover --config -",
        "recover --node.data-dir -",
        "run --epoch-file -"
      })
  void aDashIsRefusedWhereAStreamMakesNoSense(String line) {
    CommandRun run = CommandRun.of(line.split(" "));
    assertThat(run.code()).isEqualTo(2);
    assertThat(run.err()).contains("standard input or output (-) cannot be used").hasLineCount(1);
  }

  @Test
  void standardOutputGetsOnlyTheToken() throws IOException {
    try (EveryField coordinator = new EveryField()) {
      String line = "access grant a admin --token - --timeout 1m -e " + coordinator.address();
      assertThat(CommandRun.of(line.split(" ")).out()).matches("baton_\\S+\n");
      assertThat(CommandRun.of((line + " -o json").split(" ")).code()).isEqualTo(2);
    }
  }
}
