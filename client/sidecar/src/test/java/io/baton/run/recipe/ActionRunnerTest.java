package io.baton.run.recipe;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.run.guard.ActionResult;
import io.baton.run.guard.Program;
import io.baton.run.guard.ProgramExit;
import io.baton.run.os.ExitStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The message of a failed action reaches the cluster, so it must not quote the action. */
final class ActionRunnerTest {
  @Test
  void aFailureHasTheExitStatus() {
    assertThatThrownBy(() -> probe(1, "secret\n")).hasMessage("db probe exited with status 1");
  }

  @Test
  void aFailureHasTheReasonThatTheActionHasPrintedForIt() {
    assertThatThrownBy(() -> probe(1, "secret\nreason=the disk is full\n"))
        .hasMessage("db probe failed: the disk is full");
  }

  @Test
  void invalidOutputIsNotQuoted() {
    assertThatThrownBy(() -> probe(0, "role=secret\n"))
        .hasMessage("db probe printed invalid output");
  }

  private static void probe(int exitCode, String output) throws Exception {
    ProgramExit exit =
        new ProgramExit(
            new ExitStatus(exitCode << 8), ProgramExit.Reason.NORMAL, List.of("secret"));
    Actions actions =
        new Actions() {
          @Override
          public Program start(Map<String, String> variables) {
            throw new UnsupportedOperationException();
          }

          @Override
          public ActionResult run(
              String action,
              Map<String, String> variables,
              List<String> mutedLines,
              Duration timeout,
              CompletableFuture<?> commandExit) {
            return new ActionResult(exit, output, false);
          }
        };
    new ActionRunner("db", actions).query("probe", Map.of(), Duration.ZERO, ProbeResult::parse);
  }
}
