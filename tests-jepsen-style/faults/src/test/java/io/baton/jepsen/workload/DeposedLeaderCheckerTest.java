package io.baton.jepsen.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.workload.AcknowledgedResponse.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DeposedLeaderCheckerTest {
  private static final DeposedLeaderChecker CUT_FROM_100_TO_200 =
      new DeposedLeaderChecker("n1", 100, 200);

  @Test
  void aRequestSentBeforeThePartitionMayBeAcknowledgedDuringIt() {
    assertThat(violations(new AcknowledgedResponse(Kind.COMMAND, "n1", 99, 150, 1, 2))).isEmpty();
  }

  @Test
  void noRequestSentDuringThePartitionMayBeAcknowledgedDuringIt() {
    for (Kind kind : Kind.values()) {
      assertThat(violations(new AcknowledgedResponse(kind, "n1", 101, 150, 1, 2)))
          .singleElement()
          .asString()
          .contains("n1 acknowledged a " + kind);
    }
  }

  @Test
  void otherCoordinatorsAndTheReconnectedLeaderMayAcknowledge() {
    assertThat(violations(new AcknowledgedResponse(Kind.READ, "n2", 101, 150, 1, 2))).isEmpty();
    assertThat(violations(new AcknowledgedResponse(Kind.READ, "n1", 101, 201, 1, 2))).isEmpty();
  }

  @Test
  void aReadBelowAnAcknowledgedRevisionIsStaleOnAnyCoordinator() {
    assertThat(violations(new AcknowledgedResponse(Kind.READ, "n2", 50, 60, 8, 7)))
        .singleElement()
        .asString()
        .contains("n2 returned revision 7");
  }

  @Test
  void aCommandHasNoMinimumRevision() {
    assertThat(violations(new AcknowledgedResponse(Kind.COMMAND, "n2", 50, 60, 8, 7))).isEmpty();
  }

  private static List<String> violations(AcknowledgedResponse response) {
    return CUT_FROM_100_TO_200.violations(List.of(response));
  }
}
