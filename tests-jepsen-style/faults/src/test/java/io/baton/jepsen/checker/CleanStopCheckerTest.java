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

  private static ObservedEvent ended(long epoch, String stop) {
    return new ObservedEvent(
        epoch,
        "LEASE_ENDED",
        "g",
        "m1",
        0,
        epoch,
        0,
        "STOPPED",
        Map.of("stop", stop),
        List.of(),
        0);
  }

  private static AgentEvent passive(Map<String, String> details) {
    return new AgentEvent(AgentEvent.Kind.PASSIVE, 0, 0, details);
  }
}
