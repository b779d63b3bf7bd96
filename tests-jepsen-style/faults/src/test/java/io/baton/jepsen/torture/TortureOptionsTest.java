package io.baton.jepsen.torture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.baton.jepsen.torture.TortureOptions.Workload;
import io.baton.proto.v1.Mode;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TortureOptionsTest {
  @Test
  void everythingIsOptional() {
    TortureOptions options = TortureOptions.parse(List.of());

    assertThat(options.minutes()).isEqualTo(5);
    assertThat(options.modes()).hasSize(4);
    assertThat(options.nemeses()).isEmpty();
    assertThat(options.workloads()).containsExactlyInAnyOrder(Workload.values());
  }

  @Test
  void parsesTheGivenOptions() {
    TortureOptions options =
        TortureOptions.parse(
            List.of(
                "--minutes",
                "60",
                "--seed",
                "7",
                "--nemesis",
                "kill-all,bit-flip",
                "--workload",
                "watch",
                "--coordinators",
                "5"));

    assertThat(options.seed()).isEqualTo(7);
    assertThat(options.nemeses()).containsExactlyInAnyOrder("kill-all", "bit-flip");
    assertThat(options.workloads()).containsExactly(Workload.WATCH);
    assertThat(options.coordinators()).isEqualTo(5);
  }

  @Test
  void modesHaveTheSameNamesAsInASpec() {
    TortureOptions options = TortureOptions.parse(List.of("--mode", "all-active", "--seed", "7"));

    assertThat(options.modes()).containsExactly(Mode.MODE_ALL_ACTIVE);
    assertThat(options.toCommandLine()).startsWith("--seed 7 --minutes 5.0 --mode all-active ");
    assertThat(TortureOptions.parse(List.of("--mode", "every")).toCommandLine())
        .contains("--mode every");
  }

  @Test
  void rejectsAnInvalidOptionAndNamesIt() {
    assertRejected("--nemesis: unknown nemesis 'kill-nobody'", "--nemesis", "kill-nobody");
    assertRejected(
        "--mode: 'some' is not one of active-passive, n-active, sharded, ", "--mode", "some");
    assertRejected("--workload: 'sleep'", "--workload", "sleep");
    assertRejected("--minutes: 'long' is not a number", "--minutes", "long");
    assertRejected("--minutes: 0 is out of range", "--minutes", "0");
    assertRejected("--seed needs a value", "--seed");
    assertRejected("unknown option --fast", "--fast", "yes");
  }

  private static void assertRejected(String message, String... arguments) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TortureOptions.parse(List.of(arguments)))
        .withMessageContaining(message);
  }
}
