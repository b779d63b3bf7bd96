package io.baton.coordinator.service.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.StateFixture;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.TestSpecs;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AssignedKeepaliveTest {
  @Test
  void aMemberRenewsOftenEnoughForTheStatusToShowItsDeathWithinAMinute() {
    StateFixture cluster = new StateFixture();
    cluster.accept(new ClusterCommand.Found("c", 600_000, 5_000, List.of()));
    cluster.create(
        "orders", TestSpecs.withKeepaliveMillis(GroupSpec.DEFAULT.withTtlMillis(600_000), 200_000));

    ToAgent.Assignment assignment =
        AssignmentBuilder.assignment(cluster.state(), cluster.member("a"), "orders", 0);

    assertThat(assignment.timing().keepaliveMillis()).isEqualTo(20_000);
  }
}
