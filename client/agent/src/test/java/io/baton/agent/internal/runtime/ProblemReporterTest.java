package io.baton.agent.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.protocol.ReadinessBlocker;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that a problem is visible to callers immediately, but is logged only once, and only if it
 * is unexpected or persists.
 */
final class ProblemReporterTest {
  private final LoggedLines lines = new LoggedLines();
  private final AsyncLog lane = new AsyncLog(Thread::new);
  private final ProblemReporter troubles = new ProblemReporter(lane);

  @AfterEach
  void close() {
    lane.close();
    lines.close();
  }

  private void look(int second, ReadinessBlocker obstacle) {
    troubles.look("g", obstacle, why -> null, TimeUnit.SECONDS.toNanos(second));
  }

  /**
   * Asserts the logged warnings. Lines are written in order, so all earlier lines are present once
   * a marker line has appeared.
   */
  private void assertWarned(String... expected) {
    lane.warn("the last line");
    await().until(() -> lines.warnings().contains("the last line"));
    assertThat(lines.warnings().subList(0, lines.warnings().size() - 1)).containsExactly(expected);
  }

  @Test
  void aNormalStartIsNoNews() {
    look(0, new ReadinessBlocker("waits", false));
    assertThat(troubles.text()).contains("group g: waits");
    look(29, new ReadinessBlocker("waits", false));
    look(29, ReadinessBlocker.NONE);
    assertThat(troubles.text()).isEmpty();
    look(40, new ReadinessBlocker("waits", false)); // a new occurrence
    look(69, new ReadinessBlocker("waits", false));
    assertWarned();
  }

  @Test
  void whatLastsIsToldOnce() {
    for (int second = 0; second < 90; second += 10) {
      look(second, new ReadinessBlocker("waits", false));
    }
    assertWarned("group g: waits");
  }

  @Test
  void whatIsSuddenIsToldAtOnceAndAgainWhenItChanges() {
    look(0, new ReadinessBlocker("broken", true));
    look(1, new ReadinessBlocker("broken", true));
    look(2, new ReadinessBlocker("worse", true));
    assertWarned("group g: broken", "group g: worse");
  }

  @Test
  void aRefusalComesFirstAndTheWholeAgentBeforeIt() {
    look(0, new ReadinessBlocker("waits", false));
    troubles.said("g", "there is no group g");
    look(1, new ReadinessBlocker("waits", false));
    assertThat(troubles.text()).contains("group g: there is no group g");
    troubles.said(null, "no coordinator responds");
    assertThat(troubles.text()).contains("no coordinator responds");
    troubles.said(null, null);
    troubles.said("g", null);
    look(2, new ReadinessBlocker("waits", false));
    assertThat(troubles.text()).contains("group g: waits");
    assertWarned("group g: there is no group g", "no coordinator responds");
  }
}
