package io.baton.agent.internal.runtime;

import static io.baton.agent.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.baton.agent.Agent;
import io.baton.agent.NotActiveException;
import io.baton.agent.Readiness;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.Report;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/**
 * Tests that the lease is released, and the reason is logged and reported, when a task throws an
 * unexpected exception.
 */
@Timeout(120)
class FailingTaskTest {
  private static final Logger ROOT = (Logger) LoggerFactory.getLogger("io.baton.agent");

  /** Collects log events. */
  private static final class Lines extends AppenderBase<ILoggingEvent> {
    private final List<ILoggingEvent> events = new CopyOnWriteArrayList<>();

    @Override
    protected void append(ILoggingEvent event) {
      events.add(event);
    }
  }

  private final Lines lines = new Lines();

  @BeforeEach
  void listen() {
    lines.start();
    ROOT.addAppender(lines);
  }

  @AfterEach
  void stopListening() {
    ROOT.detachAppender(lines);
  }

  /**
   * Runs a task that throws, waits until the lease is released, and returns the detail of the
   * reported release.
   */
  private String detailAfter(Throwable thrown) throws Exception {
    try (FakeCoordinator coordinator = new FakeCoordinator(30_000);
        Agent agent =
            Agent.builder()
                .endpoints(coordinator.address())
                .group("orders")
                .member("a")
                .listener(new RecordingListener())
                .readiness(Readiness.READY)
                .start()) {
      AgentEndToEndTest.runWhileActive(
          agent,
          lease -> {
            if (thrown instanceof Error error) {
              throw error;
            }
            throw (Exception) thrown;
          });
      await().until(() -> coordinator.received().stream().anyMatch(AgentMessage::hasJoin));
      long epoch = coordinator.grant("orders");
      await().until(() -> coordinator.hasReceivedStopped(epoch));
      return coordinator.received().stream()
          .map(AgentMessage::getReport)
          .map(Report::getReleasingList)
          .filter(releases -> !releases.isEmpty())
          .map(releases -> releases.getFirst().getDetail())
          .findFirst()
          .orElse("");
    }
  }

  @Test
  void anUncheckedExceptionReleasesTheLeaseAndIsLoggedWithItsCause() throws Exception {
    RuntimeException thrown = new IllegalStateException("no such table");
    assertThat(detailAfter(thrown))
        .contains("IllegalStateException at ")
        .doesNotContain("no such table");
    await().until(() -> lines.events.stream().anyMatch(e -> isTaskFailure(e, "no such table")));
  }

  @Test
  void anErrorReleasesTheLeaseAndIsLoggedWithItsCause() throws Exception {
    assertThat(detailAfter(new StackOverflowError("deep")))
        .contains("StackOverflowError")
        .doesNotContain("deep");
    await().until(() -> lines.events.stream().anyMatch(e -> isTaskFailure(e, "deep")));
  }

  @Test
  void anExceptionWhoseGetMessageThrowsStillReleasesTheLease() throws Exception {
    String name = BrokenMessageException.class.getName();
    assertThat(detailAfter(new BrokenMessageException())).startsWith(name);
    await()
        .until(() -> lines.events.stream().anyMatch(e -> e.getFormattedMessage().contains(name)));
  }

  /** The task checked its lease as it should, so the member remains a candidate. */
  @Test
  void aNotActiveExceptionIsNotATaskFailure() throws Exception {
    assertThat(detailAfter(NotActiveException.unconfirmed("orders", 0, 1)))
        .contains("not confirmed in time");
    assertThat(lines.events).noneMatch(e -> e.getFormattedMessage().contains("task failed"));
  }

  private static boolean isTaskFailure(ILoggingEvent event, String text) {
    return event.getFormattedMessage().contains("the task failed; releasing the lease")
        && event.getThrowableProxy() != null
        && text.equals(event.getThrowableProxy().getMessage());
  }

  private static final class BrokenMessageException extends RuntimeException {
    @Override
    public String getMessage() {
      throw new IllegalStateException("no text");
    }
  }
}
