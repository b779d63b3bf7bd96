package io.baton.coordinator.service.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.Agent;
import io.baton.coordinator.service.Cluster;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that acknowledgements reuse their coverage, but only for as long as it is true. */
final class CoverageCacheTest {
  private final Cluster cluster = new Cluster(3);
  private final Agent holder = cluster.member("a");
  private final Agent standby = cluster.member("b");
  private List<ToAgent.Coverage> before;

  @BeforeEach
  void renewOnce() {
    before = renew();
  }

  private List<ToAgent.Coverage> renew() {
    cluster.run(1_500, holder, standby);
    return standby.stream.last(ToAgent.Ack.class).covered();
  }

  private void leave() {
    standby.connection.received(new FromAgent.Leave(Cluster.GROUP, standby.joinRevision()));
  }

  @Test
  void otherChangesKeepTheList() {
    cluster.member("c");
    cluster.accept(new OperatorCommand.Pause(Cluster.GROUP, 0));

    assertThat(renew()).hasSize(1).isSameAs(before);
  }

  @Test
  void aLoweredTtlIsCovered() {
    cluster.accept(
        new GroupCommand.UpdateGroup(Cluster.GROUP, GroupSpec.DEFAULT.withTtlMillis(4_000), 0));

    assertThat(renew().getFirst().ttlMillis()).isEqualTo(4_000);
  }

  @Test
  void aDrainIsCovered() {
    cluster.accept(new OperatorCommand.DrainMember(Cluster.GROUP, "b", true, 0));

    assertThat(renew().getFirst().drained()).isTrue();
  }

  @Test
  void aMembershipThatHasEndedIsNotCovered() {
    leave();

    assertThat(renew()).isEmpty();
  }

  @Test
  void aNewMembershipReplacesTheOldOne() {
    leave();
    standby.join(Cluster.GROUP, "b");

    assertThat(renew().getFirst().joinRevision()).isGreaterThan(before.getFirst().joinRevision());
  }
}
