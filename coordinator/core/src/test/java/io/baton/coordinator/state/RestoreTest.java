package io.baton.coordinator.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.RequestId;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.StoredResponse;
import io.baton.coordinator.state.spec.StateLimits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Tests that the eviction order is the same in a restored state, regardless of the order in which
 * its entities were loaded. The random walks do not cover this, because they never reach the
 * limits.
 */
final class RestoreTest {
  private final StateFixture cluster = StateFixture.withGroup();

  @Test
  void aRestoredGroupEvictsItsOldestFormerMember() {
    for (int i = StateLimits.FORMER_MEMBERS_KEPT; i > 0; i--) {
      joinAndLeave(cluster, "m" + i);
    }
    StateFixture restored = restored();

    joinAndLeave(restored, "one-more");

    assertThat(restored.group("orders").formerMembers())
        .hasSize(StateLimits.FORMER_MEMBERS_KEPT)
        .extracting(Member::id)
        .doesNotContain("m" + StateLimits.FORMER_MEMBERS_KEPT)
        .contains("m1");
  }

  @Test
  void aRestoredStateEvictsTheOldestResponse() {
    CommandRequest[] requests = new CommandRequest[StateLimits.RESPONSES_KEPT];
    for (int i = 0; i < requests.length; i++) {
      RequestId id = TestCommands.requestId("cli", requests.length - i, 0);
      requests[i] = new CommandRequest(id, Actor.SYSTEM, TestCommands.openSession("agent"));
    }
    cluster.round(List.of(), requests);
    StateFixture restored = restored();

    restored.setNextMillis(cluster.nextMillis() + StateLimits.RESPONSES_KEPT_MILLIS);
    restored.send(TestCommands.requestId("cli-2", 1, 0), TestCommands.openSession("agent"));

    assertThat(restored.last().touched().get(StoredResponse.keyOf("cli", requests.length)))
        .isEmpty();
    assertThat(restored.last().touched()).doesNotContainKey(StoredResponse.keyOf("cli", 1));
  }

  private StateFixture restored() {
    List<Entity> entities = new ArrayList<>(cluster.entities().toList());
    Collections.shuffle(entities, new Random(7));
    return new StateFixture(ClusterState.restore(entities.stream()));
  }

  private static void joinAndLeave(StateFixture cluster, String member) {
    long session = cluster.open("agent-" + member);
    cluster.join(JoinBuilder.of(session, "orders", member).withReadiness(MemberReadiness.SYNCING));
    cluster.accept(new AgentCommand.CloseSession(session));
  }
}
