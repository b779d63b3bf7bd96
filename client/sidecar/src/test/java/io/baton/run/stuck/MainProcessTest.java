package io.baton.run.stuck;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.run.guard.ScriptDirectory;
import io.baton.run.os.ThreadState;
import io.baton.run.stuck.ProcessSample.Activity;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
final class MainProcessTest {
  private static final String STOPS_ITSELF = "sh -c 'kill -STOP $$'";

  @ParameterizedTest
  @CsvSource({
    "WORKER; true, STOPPED",
    "WORKER 2>&1 | cat, STOPPED",
    "sleep 60 | WORKER | cat, STOPPED",
    "(WORKER; true) | cat, STOPPED",
    "WORKER & sleep 60 & wait, IDLE",
    "(WORKER & sleep 60 & wait) | cat, IDLE"
  })
  void aStoppedProcessCountsIfItIsWrappedOrInAPipelineButNotIfItIsOneOfSeveralWorkers(
      String line, Activity expected) throws IOException {
    Process shell = new ProcessBuilder("sh", "-c", line.replace("WORKER", STOPS_ITSELF)).start();
    try {
      List<Integer> roots = List.of((int) shell.pid());
      ScriptDirectory.until(() -> isSettled(ProcessEvidence.ofTrees(roots).threads()));
      MainProcess main = new MainProcess(() -> roots);
      var _ = main.activity(false);

      assertThat(main.activity(false)).isEqualTo(expected);
    } finally {
      shell.descendants().toList().forEach(ProcessHandle::destroyForcibly);
      shell.destroyForcibly();
    }
  }

  private static boolean isSettled(List<ThreadState> threads) {
    return threads.stream().anyMatch(ThreadState::isStopped)
        && threads.stream().allMatch(each -> each.isStopped() || each.state() == 'S');
  }
}
