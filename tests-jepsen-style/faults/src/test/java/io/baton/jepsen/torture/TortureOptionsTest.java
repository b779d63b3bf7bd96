package io.baton.jepsen.torture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.ParameterException;

final class TortureOptionsTest {
  @Test
  void everythingIsOptional() {
    assertThat(TortureOptions.parse("").toCommandLine())
        .endsWith(
            "--minutes 5.0 --mode every --coordinators 3 --members 3"
                + " --workload exclusion,linearizability,watch");
  }

  @Test
  void thePrintedCommandLineReproducesTheOptions() {
    String line =
        "--seed 7 --minutes 60.0 --mode all-active --coordinators 5 --members 2 --workload watch"
            + " --nemesis bit-flip,kill-all --tls --old-agents --old-coordinators 2"
            + " --every-fault --proxies";

    assertThat(TortureOptions.parse(line).toCommandLine()).isEqualTo(line);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--nemesis kill-nobody",
        "--mode some",
        "--workload sleep",
        "--minutes long",
        "--minutes 0",
        "--old-coordinators 3",
        "--seed",
        "--fast"
      })
  void rejectsAnInvalidOptionAndNamesIt(String line) {
    assertThatThrownBy(() -> TortureOptions.parse(line))
        .isInstanceOf(ParameterException.class)
        .hasMessageContaining(line.split(" ", -1)[0]);
  }
}
