package io.baton.coordinator.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.StateFixture;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.model.Lease;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.GetDrainRequest;
import io.baton.proto.v1.GetDrainResponse;
import io.baton.proto.v1.GetMoveRequest;
import io.baton.proto.v1.Move;
import io.baton.proto.v1.MoveOutcome;
import io.baton.proto.v1.SwitchoverRequest;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the calls that report moves, with many groups and with a client that asks late. */
final class AdminMovesTest extends AdminTest {
  private static final DrainRequest HOST = DrainRequest.newBuilder().setHost("h1").build();

  @Test
  void theRevisionOfASwitchoverIsTheIdOfItsMove() {
    long id = switchOver("g");

    assertThat(move("g", id))
        .extracting(Move::getFrom, Move::getTo, Move::getOutcome)
        .containsExactly("a", "b", MoveOutcome.MOVE_OUTCOME_SUCCEEDED);
    assertThat(move("other", id)).isEqualTo(Move.getDefaultInstance());
  }

  @Test
  void aPollOfAStuckMoveReadsOnlyTheEventsThatAreNew() {
    startGroup("g", "h1");
    long first = admin.drain(HOST.toBuilder().setId(id()).build()).getRevision();
    long id = drain(first).getRemaining(0).getId();
    for (int i = 0; i < 5; i++) {
      startGroup("other" + i, "h3");
      assertThat(drain(first).getRemaining(0).getId()).isEqualTo(id);
      assertThat(move("g", id).getOutcome()).isEqualTo(MoveOutcome.MOVE_OUTCOME_UNSPECIFIED);
    }
    handOver("g");

    assertThat(move("g", id).getOutcome()).isEqualTo(MoveOutcome.MOVE_OUTCOME_SUCCEEDED);
    assertThat(api.eventsRead).hasValue((int) (api.state.revision() - first + 1));
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.OPERATIONS)
  void theMovesOfAThousandGroupsOutlastTheCompactionOfTheirEvents() {
    long switchover = switchOver("early");
    List<String> groups = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      groups.add("g%04d".formatted(i));
      startGroup(groups.getLast(), "h1");
    }
    long first = admin.drain(HOST.toBuilder().setId(id()).build()).getRevision();
    GetDrainResponse response = drain(first);
    assertThat(response.getRemainingCount()).isEqualTo(1_000);
    int completed = 0;
    for (int i = 0; i < groups.size(); i++) {
      handOver(groups.get(i));
      if (i % 100 == 99) {
        response = drain(response.getNextRevision());
        completed += response.getCompletedCount();
        assertThat(response.getRemainingCount()).isEqualTo(999 - i);
      }
    }
    assertThat(completed).isEqualTo(1_000);

    for (int i = 0; api.state.cluster().compactedRevision() < first + 1_000; i++) {
      startGroup("later" + i, "h3");
    }
    assertThat(drain(first).getCompletedCount()).isEqualTo(1_000);
    assertThat(move("early", switchover).getOutcome())
        .isEqualTo(MoveOutcome.MOVE_OUTCOME_SUCCEEDED);
  }

  private long switchOver(String group) {
    startGroup(group, "h0");
    long id =
        admin
            .switchover(SwitchoverRequest.newBuilder().setId(id()).setGroup(group).build())
            .getRevision();
    handOver(group);
    return id;
  }

  private void startGroup(String group, String host) {
    groupWithTwoMembers(group, host, "h2");
    api.apply(CommandRequest.of(StateFixture.started(lease(group))));
  }

  private void handOver(String group) {
    api.apply(CommandRequest.of(StateFixture.stopped(lease(group))));
    api.apply(CommandRequest.of(StateFixture.started(lease(group))));
  }

  private Lease lease(String group) {
    return Objects.requireNonNull(api.state.requireGroup(group).lease(0));
  }

  private Move move(String group, long id) {
    return admin.getMove(GetMoveRequest.newBuilder().setGroup(group).setId(id).build()).getMove();
  }

  private GetDrainResponse drain(long from) {
    return admin.getDrain(
        GetDrainRequest.newBuilder().setDrain(HOST).setFromRevision(from).build());
  }
}
