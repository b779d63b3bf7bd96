package io.baton.jepsen.checker;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.AgentEvent;
import io.baton.jepsen.cluster.AgentEvent.Kind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StubbornWorkCheckerTest {
  @ParameterizedTest
  @CsvSource({"STOPPED, 90, 1", "DEADLINE_PASSED, 90, 1", "STOPPED, 110, 0", "REQUESTED, 90, 0"})
  void aStartBeforeTheLastStepNeedsAFailureOrAnOrder(String trigger, long start, int violations) {
    StubbornWorkChecker checker = new StubbornWorkChecker(5);
    checker.onEvent(
        new ObservedEvent(
            8, "LEASE_REVOKED", "g", "a", 0, 7, "DRAINED", Map.of("trigger", trigger)));
    ProcessLifetime holder = process("a", event(Kind.WORKED, 7, 50), event(Kind.WORKED, 7, 100));
    ProcessLifetime successor = process("b", event(Kind.ACTIVATING, 9, start));

    assertThat(checker.findViolations("g", List.of(holder), List.of(holder, successor)))
        .hasSize(violations);
  }

  private static AgentEvent event(Kind kind, long epoch, long nanos) {
    return new AgentEvent(kind, 0, nanos, Map.of("epoch", Long.toString(epoch)));
  }

  private static ProcessLifetime process(String member, AgentEvent... events) {
    return new ProcessLifetime(member, List.of(events), Long.MAX_VALUE, List.of());
  }
}
