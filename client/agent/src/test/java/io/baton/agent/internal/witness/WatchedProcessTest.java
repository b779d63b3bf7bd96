package io.baton.agent.internal.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
final class WatchedProcessTest {
  private final WatchedProcess process = new WatchedProcess("boot", "namespace", "7", "500");

  private static String stat(String state, int threads, int startTime) {
    return "7 (a) Z (b) %s 1 7 7 0 -1 0 0 0 0 0 0 0 0 0 20 0 %d 0 %d 0 0\n"
        .formatted(state, threads, startTime);
  }

  @Test
  void theStatusIsParsedWhateverTheProgramIsCalled() throws IOException {
    assertThat(ProcessStat.parse("7 (a) Z (b) T 1 2 3 0 -1 64 0 0 0 0 0 0 0 0 20 0 4 0 500 0 0\n"))
        .isEqualTo(new ProcessStat(7, "a) Z (b", 'T', 1, 3, 64, 4, 500));
  }

  @Test
  void aFrozenOrBlockedProcessHasNotExited() throws IOException {
    for (String state : List.of("R", "S", "D", "T", "t")) {
      assertThat(process.showsExit(stat(state, 1, 500))).isFalse();
    }
    assertThat(WatchedProcess.current().hasExited()).isFalse();
  }

  @Test
  void aZombieHasExitedOnlyWithItsLastThread() throws IOException {
    assertThat(process.showsExit(stat("Z", 2, 500))).isFalse();
    assertThat(process.showsExit(stat("Z", 1, 500))).isTrue();
  }

  @Test
  void aReusedPidProvesTheExitButATruncatedStatusDoesNot() throws IOException {
    assertThat(process.showsExit(stat("R", 9, 501))).isTrue();
    assertThatThrownBy(() -> process.showsExit(stat("R", 9, 500).replace("500 0 0", "50")))
        .isInstanceOf(IOException.class);
  }
}
