package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
final class RecipeUsageTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --recipe redis                            | --recipe needs --address
          --recipe redis --warm                     | cannot be used with --warm
          --recipe redis --on-active true           | cannot be used with --warm, --on-active
          --recipe typo --address 127.0.0.1:1       | unknown recipe 'typo'
          --recipe ./missing --address 127.0.0.1:1  | ./missing does not exist
          --recipe ./src --address 127.0.0.1:1      | ./src is not an executable file
          """)
  void wrongOptionsFailBeforeAnythingStarts(String options, String message) throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      CommandRun run =
          CommandRun.withEnvironment(
              Map.of("BATON_ENDPOINTS", "127.0.0.1:" + silent.getLocalPort()),
              ("run db " + options + " -- true").split(" ", -1));

      assertThat(run.err()).contains(message).hasLineCount(1);
      assertThat(run.code()).isEqualTo(2);
    }
  }
}
