package io.baton.agent.internal.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.internal.protocol.replica.Availability;
import io.baton.agent.internal.protocol.replica.InSyncSet;
import io.baton.agent.internal.protocol.replica.ReplicaReport;
import io.baton.agent.internal.protocol.replica.ReplicaReporting;
import io.baton.agent.internal.protocol.replica.ReplicaUpdate;
import io.baton.agent.internal.protocol.replica.ReplicationView;
import io.baton.agent.internal.protocol.replica.ViewDetails;
import io.baton.agent.internal.protocol.takeover.Standing;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ReplicaReportingTest {
  private final ReplicaReporting reporting = new ReplicaReporting();

  @Test
  void aNewAgentWithholdsAPositionFromBeforeThePositionRequest() {
    assertThat(reporting.onUpdate(update("A", 0))).isFalse();

    assertThat(assign(5)).isFalse();
    assertThat(reporting.current()).isNull();

    assertThat(reporting.onUpdate(update("A", 5))).isTrue();
    assertThat(reporting.current()).isEqualTo(update("A", 5));
  }

  @Test
  void theWithheldPositionIsDueWhenTheRequestEnds() {
    assertThat(reporting.onUpdate(update("A", 0))).isFalse();
    assertThat(assign(5)).isFalse();

    assertThat(assign(0)).isTrue();
    assertThat(reporting.current()).isEqualTo(update("A", 0));
  }

  @Test
  void aReportWithoutAPositionIsNotWithheld() {
    assertThat(reporting.onUpdate(update("", 0))).isFalse();

    assertThat(assign(5)).isTrue();
  }

  @Test
  void aLaterRequestWithholdsNothing() {
    assertThat(reporting.onUpdate(update("A", 0))).isFalse();
    assertThat(assign(0)).isTrue();

    assertThat(assign(5)).isFalse();
    assertThat(reporting.current()).isEqualTo(update("A", 0));
  }

  @Test
  void anUpdateWithoutDetailsIsWithheldFromAClusterThatAcceptsThem() {
    assertThat(reporting.onUpdate(update("", 0))).isFalse();

    assertThat(assign(0, new ViewDetails(true, 0, 0, 0, 1, 1, Map.of(), null, Availability.NONE)))
        .isFalse();
    assertThat(reporting.current()).isNull();
  }

  private boolean assign(long positionRequest) {
    return assign(positionRequest, ViewDetails.NONE);
  }

  private boolean assign(long positionRequest, ViewDetails details) {
    ReplicationView view =
        new ReplicationView(
            false, positionRequest, InSyncSet.NONE, Map.of(), Set.of(), 0, null, details);
    return reporting.onAssignment(
        new InboundMessage.Assignment(
            1,
            1,
            "db",
            1,
            new InboundMessage.Timing(0, 0, 0, 0, 0),
            null,
            null,
            List.of(),
            null,
            List.of(),
            view,
            null,
            List.of(),
            1,
            Standing.CLEAR));
  }

  private static ReplicaUpdate update(String dataId, long positionRequest) {
    return new ReplicaUpdate(
        new ReplicaReport(1, dataId, 0, 0, false, positionRequest, 0, 0, Map.of(), null), null);
  }
}
