package io.baton.coordinator.service.expiry;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.spec.GroupSpec;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ShortestTtlTest {
  private final ClusterState state = ClusterState.empty();
  private final ShortestTtl shortest = new ShortestTtl(state);
  private final long defaultTtl = shortest.millis();
  private long rounds;

  @Test
  void tracksGroupsAsTheyAreCreatedUpdatedAndDeleted() {
    apply(new GroupCommand.CreateGroup("a", ttl(defaultTtl - 1_000)));
    apply(new GroupCommand.CreateGroup("b", ttl(defaultTtl - 2_000)));
    apply(new GroupCommand.CreateGroup("c", ttl(defaultTtl - 2_000)));
    assertThat(shortest.millis()).isEqualTo(defaultTtl - 2_000);

    apply(new GroupCommand.DeleteGroup("b", 0));
    assertThat(shortest.millis()).isEqualTo(defaultTtl - 2_000);

    apply(new GroupCommand.UpdateGroup("c", ttl(defaultTtl + 3_000), 0));
    assertThat(shortest.millis()).isEqualTo(defaultTtl - 1_000);

    apply(new GroupCommand.DeleteGroup("a", 0));
    assertThat(shortest.millis()).isEqualTo(defaultTtl);
    assertThat(new ShortestTtl(state).millis()).isEqualTo(defaultTtl);
  }

  private static GroupSpec ttl(long millis) {
    return GroupSpec.DEFAULT.withTtlMillis(millis);
  }

  private void apply(Command command) {
    RoundId id = new RoundId(new UUID(0, 1), ++rounds);
    Round round = TestCommands.round(id, 0, List.of(), List.of(CommandRequest.of(command)));
    shortest.changed(state, StateMachine.apply(state, round).touched());
  }
}
