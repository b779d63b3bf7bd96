package io.baton.coordinator.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.StateFixture;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.RaiseLevelRequest;
import io.baton.proto.v1.RaiseLevelResponse;
import io.grpc.Status;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests raising the feature level through the admin service. There is no level above the oldest
 * that is served yet, so the fake serves the first one.
 */
final class FeatureLevelUpgradeTest extends AdminTest {
  @BeforeEach
  void beginAtTheFirstLevel() {
    api.state = new StateFixture(FeatureLevel.FIRST).state();
    api.bootstrapped();
  }

  private void setSupportedLevels(Map<String, Integer> levels) {
    voterChanges.levels = new TreeMap<>(levels);
  }

  @Test
  void raisesTheLevelOnceAllCoordinatorsSupportIt() {
    int latest = FeatureLevel.LATEST;
    setSupportedLevels(Map.of("n1", latest, "n2", latest, "n3", latest));

    RaiseLevelResponse raised = admin.raiseLevel(RaiseLevelRequest.getDefaultInstance());

    assertThat(raised.getLevel()).isEqualTo(FeatureLevel.LATEST);
    assertThat(api.history.get(api.history.size() - 1).type())
        .isEqualTo(HistoryEvent.Type.LEVEL_RAISED);
    assertThat(admin.raiseLevel(RaiseLevelRequest.getDefaultInstance()).getLevel())
        .as("raised again")
        .isEqualTo(FeatureLevel.LATEST);
  }

  @Test
  void theErrorNamesOutdatedAndUnreachableCoordinators() {
    setSupportedLevels(Map.of("n1", 2, "n2", 1, "n3", 0));

    Failure failure = failure(() -> admin.raiseLevel(RaiseLevelRequest.getDefaultInstance()));

    assertThat(failure.status()).isEqualTo(Status.Code.FAILED_PRECONDITION);
    assertThat(failure.description()).contains("n2 supports only level 1", "n3 did not respond");
    assertThat(api.state.cluster().featureLevel()).isEqualTo(FeatureLevel.FIRST);
  }

  @Test
  void raisesOnlyToTheLevelThatAllCoordinatorsSupport() {
    setSupportedLevels(Map.of("n1", 3, "n2", 2, "n3", 3));

    admin.raiseLevel(RaiseLevelRequest.getDefaultInstance());

    assertThat(api.state.cluster().featureLevel()).isEqualTo(FeatureLevel.SECOND);
  }

  @Test
  void aDryRunChangesNothing() {
    setSupportedLevels(Map.of("n1", 2, "n2", 2));

    RaiseLevelResponse response =
        admin.raiseLevel(RaiseLevelRequest.newBuilder().setValidateOnly(true).build());

    assertThat(response.getLevel()).isEqualTo(FeatureLevel.FIRST);
    assertThat(response.getPossible()).isEqualTo(2);
    assertThat(response.getCoordinatorsList()).hasSize(2);
    GetStatusResponse status = admin.getStatus(GetStatusRequest.getDefaultInstance());
    assertThat(status.getFeatureLevel()).isEqualTo(FeatureLevel.FIRST);
    assertThat(status.getLatestLevel()).isEqualTo(FeatureLevel.LATEST);
  }
}
