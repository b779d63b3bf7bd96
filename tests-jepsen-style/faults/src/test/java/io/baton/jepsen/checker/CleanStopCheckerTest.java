package io.baton.jepsen.checker;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.AgentEvent;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class CleanStopCheckerTest {
  @Test
  void onlyAnInterruptedStopThatIsRecordedAsCleanIsReported() {
    CleanStopChecker checker = new CleanStopChecker();
    checker.onEvent(ended(1, "clean"));
    checker.onEvent(ended(2, "forced"));
    checker.onEvent(ended(3, "clean"));
    List<AgentEvent> events =
        List.of(
            passive(Map.of("epoch", "1")),
            passive(Map.of("epoch", "2", "interrupted", "true")),
            passive(Map.of("epoch", "3", "interrupted", "true")));

    assertThat(
            checker.findViolations(
                List.of(new ProcessLifetime("m1", events, Long.MAX_VALUE, List.of()))))
        .singleElement()
        .asString()
        .contains("m1", "epoch 3");
  }

  @Test
  void aCleanStopIsExpectedOnlyAfterManyHandoversThatWereNeitherAbortedNorForced() {
    CleanStopChecker checker = new CleanStopChecker();
    for (int epoch = 1; epoch <= 100; epoch++) {
      checker.onEvent(event("LEASE_RELEASE_REQUESTED", epoch, Map.of()));
      checker.onEvent(
          epoch % 2 == 0
              ? ended(epoch, "forced")
              : event("LEASE_RELEASE_ABORTED", epoch, Map.of()));
    }
    assertThat(checker.expectsCleanStop()).isFalse();

    for (int epoch = 101; epoch <= 120; epoch++) {
      checker.onEvent(event("LEASE_RELEASE_REQUESTED", epoch, Map.of()));
    }
    assertThat(checker.expectsCleanStop()).isTrue();
  }

  private static ObservedEvent ended(long epoch, String stop) {
    return event("LEASE_ENDED", epoch, Map.of("stop", stop));
  }

  private static ObservedEvent event(String type, long epoch, Map<String, String> details) {
    return new ObservedEvent(epoch, type, "g", "m1", 0, epoch, "STOPPED", details);
  }

  private static AgentEvent passive(Map<String, String> details) {
    return new AgentEvent(AgentEvent.Kind.PASSIVE, 0, 0, details);
  }
}
