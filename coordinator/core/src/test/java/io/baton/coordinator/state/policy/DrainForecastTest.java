package io.baton.coordinator.state.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.Scenario;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.Lease;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the prediction of a drain in the groups whose handovers take several steps. */
final class DrainForecastTest {
  private final Scenario scenario = new Scenario();

  @ParameterizedTest
  @ValueSource(strings = {"set.REPLICATION=2", "set.REPLICATION=3"})
  void aStandbyCatchesUpAndTakesOverBeforeTheNextGroupMoves(String replication) {
    scenario.continueWith(
        """
        > create db set.GATHER=0 %s
        > create web set.GATHER=0 lock-delay=5000
        > open A
        > open B
        > join A db a READY host=h1 releases=1
        > replica A db 10 detaches=1
        > over db POSITIONS
        > replica A db 10 detached=1
        > replica A db 500 follows=1
        > started A db
        > join B db b READY host=h2 releases=1
        > replica B db 500 follows=1 detaches=1
        > in-sync A db a,b
        > replica A db 1000 follows=1
        > join A web a READY host=h1
        > started A web
        > join B web b READY host=h2
        """
            .formatted(replication));
    List<Entity> before = scenario.state().entities().toList();

    DrainForecast.Result result = drainHost();

    assertThat(result.complete()).isTrue();
    assertThat(holders(result.before())).containsExactly("a", "a");
    assertThat(holders(result.after())).containsExactly("b", "b");
    assertThat(scenario.state().entities()).containsExactlyElementsOf(before);
  }

  @Test
  void shardsMoveInBatchesToAllOtherMembers() {
    scenario.continueWith(
        """
        > create g mode=SHARDED slots=12 max-moves=1 set.GATHER=0
        > open A
        > open B
        > open C
        > join A g a READY host=h1
        > join B g b READY host=h2
        > join C g c READY host=h3
        """);

    assertThat(holders(drainHost().after())).hasSize(12).containsOnly("b", "c");
  }

  private DrainForecast.Result drainHost() {
    return new DrainForecast(scenario.state(), new OperatorCommand.DrainHost("h1", true, 0, 0))
        .run();
  }

  private static List<String> holders(ClusterState state) {
    return state.groups().values().stream().flatMap(Group::leases).map(Lease::member).toList();
  }
}
