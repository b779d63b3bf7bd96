package io.baton.agent.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.internal.concurrent.AsyncLog;
import io.baton.agent.internal.protocol.ReadinessBlocker;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The log learns of what lasts, once; whoever asks learns of everything at once. */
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

  /** Lines are written in order, so what comes before this one is there. */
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
    look(40, new ReadinessBlocker("waits", false)); // another time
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
    troubles.said(null, "nobody answers");
    assertThat(troubles.text()).contains("nobody answers");
    troubles.said(null, null);
    troubles.said("g", null);
    look(2, new ReadinessBlocker("waits", false));
    assertThat(troubles.text()).contains("group g: waits");
    assertWarned("group g: there is no group g", "nobody answers");
  }
}
