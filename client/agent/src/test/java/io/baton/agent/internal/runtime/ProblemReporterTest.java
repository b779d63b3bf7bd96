package io.baton.agent.internal.runtime;

import static io.baton.agent.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.AgentProblem;
import io.baton.agent.ProblemCode;
import io.baton.agent.internal.concurrent.AsyncLog;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that a problem is visible to callers immediately, but is logged only once, and only if it
 * is unexpected or persists.
 */
final class ProblemReporterTest {
  private final LoggedLines lines = new LoggedLines();
  private final AsyncLog log = new AsyncLog(Thread::new);
  private final ProblemReporter problems = new ProblemReporter(log);

  @AfterEach
  void close() {
    log.close();
    lines.close();
  }

  private void updateAt(int second, String problem, boolean unexpected) {
    problems.update("g", problem, unexpected, TimeUnit.SECONDS.toNanos(second));
  }

  /**
   * Asserts the logged warnings. Lines are written in order, so all earlier lines are present once
   * a marker line has appeared.
   */
  private void assertWarned(String... expected) {
    log.warn("the last line");
    await().until(() -> lines.warnings().contains("the last line"));
    assertThat(lines.warnings().subList(0, lines.warnings().size() - 1)).containsExactly(expected);
  }

  @Test
  void aNormalStartLogsNoWarning() {
    updateAt(0, "waits", false);
    assertThat(problems.text()).contains("group g: waits");
    updateAt(29, "waits", false);
    updateAt(29, "", false);
    assertThat(problems.text()).isEmpty();
    updateAt(40, "waits", false); // a new occurrence
    updateAt(69, "waits", false);
    assertWarned();
  }

  @Test
  void aPersistentProblemIsLoggedOnce() {
    for (int second = 0; second < 90; second += 10) {
      updateAt(second, "waits", false);
    }
    assertWarned("group g: waits");
  }

  @Test
  void anUnexpectedProblemIsLoggedImmediatelyAndAgainWhenItChanges() {
    updateAt(0, "broken", true);
    updateAt(1, "broken", true);
    updateAt(2, "worse", true);
    assertWarned("group g: broken", "group g: worse");
  }

  @Test
  void anAgentProblemOutranksAJoinRejectionWhichOutranksABlocker() {
    updateAt(0, "waits", false);
    problems.report("g", new AgentProblem(ProblemCode.GROUP_NOT_FOUND, "there is no group g"));
    updateAt(1, "waits", false);
    assertThat(problems.text()).contains("group g: there is no group g");
    problems.report(null, new AgentProblem(ProblemCode.UNAVAILABLE, "no coordinator responds"));
    assertThat(problems.text()).contains("no coordinator responds");
    problems.report(null, null);
    problems.report("g", null);
    updateAt(2, "waits", false);
    assertThat(problems.text()).contains("group g: waits");
    assertWarned("group g: there is no group g", "no coordinator responds");
  }
}
