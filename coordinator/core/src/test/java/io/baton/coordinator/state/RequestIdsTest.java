package io.baton.coordinator.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Outcome.Code;
import io.baton.coordinator.state.command.RequestId;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.command.RoundResult;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.StoredResponse;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.StateLimits;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests request deduplication. A retry gets the original response or is rejected, but it is never
 * executed again (protocol rule 4).
 */
final class RequestIdsTest {
  private StateFixture cluster = new StateFixture();

  @Test
  void aRetryGetsTheOriginalResponse() {
    RequestId id = TestCommands.requestId("cli-1", 1, 0);
    Outcome first = cluster.send(id, create("orders"));
    cluster.accept(new GroupCommand.DeleteGroup("orders", 0));

    assertThat(cluster.send(id, create("orders"))).isEqualTo(first);
    assertThat(cluster.events()).isEmpty();
    assertThat(cluster.state().group("orders")).isNull();
  }

  @Test
  void aRetryInTheSameRoundGetsTheOriginalResponse() {
    CommandRequest request =
        new CommandRequest(TestCommands.requestId("cli-1", 1, 0), Actor.SYSTEM, create("orders"));

    RoundResult result = cluster.round(List.of(), request, request);

    assertThat(result.outcomes().get(1)).isEqualTo(result.outcomes().get(0));
    assertThat(result.events()).hasSize(1);
  }

  @Test
  void aRetryOfANoOpDoesNotUndoALaterChange() {
    GroupSpec later = GroupSpec.DEFAULT.withTimes(9_000, 5_000, 3_000);
    cluster.accept(create("orders"));
    RequestId id = TestCommands.requestId("cli-1", 1, cluster.state().revision());
    Command noOp = new GroupCommand.UpdateGroup("orders", GroupSpec.DEFAULT, 0);
    Outcome first = cluster.send(id, noOp);
    cluster.accept(new GroupCommand.UpdateGroup("orders", later, 0));

    assertThat(cluster.send(id, noOp)).isEqualTo(first);
    assertThat(cluster.events()).isEmpty();
  }

  @Test
  void aRetryAfterARestoreGetsTheOriginalResponse() {
    RequestId id = TestCommands.requestId("cli-1", 1, 0);
    Outcome first = cluster.send(id, create("orders"));
    StateFixture restored = new StateFixture(ClusterState.restore(cluster.entities()));

    assertThat(restored.send(id, create("orders"))).isEqualTo(first);
  }

  @Test
  void anotherClientOrSequenceIsAnotherRequest() {
    cluster.send(TestCommands.requestId("cli-1", 1, 0), create("a"));

    assertThat(cluster.send(TestCommands.requestId("cli-1", 2, 0), create("b")))
        .isInstanceOf(Outcome.Applied.class);
    assertThat(cluster.events()).hasSize(1);
    assertThat(cluster.send(TestCommands.requestId("cli-2", 1, 0), create("c")))
        .isInstanceOf(Outcome.Applied.class);
    assertThat(cluster.events()).hasSize(1);
  }

  @Test
  void aRejectionIsNotCached() {
    RequestId id = TestCommands.requestId("cli-1", 1, 0);
    Command delete = new GroupCommand.DeleteGroup("orders", 0);
    assertThat(cluster.send(id, delete)).isInstanceOf(Outcome.Rejected.class);
    cluster.create("orders");

    assertThat(cluster.send(id, delete)).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void aRequestIsStaleOnceItsResponseMayHaveBeenEvicted() {
    RequestId first = TestCommands.requestId("cli-1", 1, 0);
    Outcome response = cluster.send(first, openSession());
    for (int i = 2; i <= StateLimits.RESPONSES_KEPT; i++) {
      cluster.send(TestCommands.requestId("cli-1", i, 0), openSession());
    }
    assertThat(cluster.send(first, openSession())).isEqualTo(response);
    assertThat(cluster.state().cluster().answersFloor()).isZero();

    RequestId last = TestCommands.requestId("cli-1", StateLimits.RESPONSES_KEPT + 1, 0);
    cluster.send(last, openSession());

    long floor = cluster.state().cluster().answersFloor();
    assertThat(floor).isEqualTo(((Outcome.Applied) response).revision() + 1);
    assertThat(cluster.last().touched().get(StoredResponse.keyOf("cli-1", 1))).isEmpty();
    assertStale(cluster.send(first, openSession()));
    assertStale(cluster.send(TestCommands.requestId("cli-2", 1, floor - 1), openSession()));
    assertThat(cluster.send(TestCommands.requestId("cli-2", 1, floor), openSession()))
        .isInstanceOf(Outcome.Applied.class);
    assertThat(cluster.send(last, openSession()))
        .as("a cached response is returned regardless of the base revision")
        .isInstanceOf(Outcome.Applied.class);
    assertThat(cluster.events()).isEmpty();
  }

  @Test
  void aNoOpIsNotExecutedAgainAfterItsResponseIsEvicted() {
    cluster.accept(create("orders"));
    long base = cluster.state().revision();
    RequestId first = TestCommands.requestId("cli-1", 0, base);
    Command noOp = new GroupCommand.UpdateGroup("orders", GroupSpec.DEFAULT, 0);
    cluster.send(first, noOp);
    for (int i = 1; i <= StateLimits.RESPONSES_KEPT; i++) {
      cluster.send(TestCommands.requestId("cli-1", i, base), noOp);
    }
    assertThat(cluster.send(TestCommands.requestId("cli-2", 1, base), openSession()))
        .as("a request based on the current revision is not stale")
        .isInstanceOf(Outcome.Applied.class);

    assertStale(cluster.send(first, noOp));
  }

  @Test
  void responsesOfTheLast30SecondsAreKeptBeyondTheNormalCacheSize() {
    int many = StateLimits.RESPONSES_KEPT + 1_000;
    CommandRequest[] requests =
        IntStream.range(0, many)
            .mapToObj(i ->
                new CommandRequest(
                    TestCommands.requestId("cli-1", i, 0), Actor.SYSTEM, openSession()))
            .toArray(CommandRequest[]::new);

    List<Outcome> responses = cluster.round(List.of(), requests).outcomes();

    assertThat(cluster.send(TestCommands.requestId("cli-1", 0, 0), openSession()))
        .isEqualTo(responses.get(0));
    assertThat(cluster.state().cluster().answersFloor()).isZero();

    // Each round of the fixture advances the time by one second.
    for (int i = 0; i < 30; i++) {
      cluster.round(List.of());
    }
    for (int i = 0; i < 1_000; i++) {
      cluster.send(TestCommands.requestId("cli-2", i, cluster.state().revision()), openSession());
    }

    assertStale(cluster.send(TestCommands.requestId("cli-1", 1_999, 0), openSession()));
    assertThat(cluster.send(TestCommands.requestId("cli-1", 2_000, 0), openSession()))
        .isEqualTo(responses.get(2_000));
  }

  @Test
  void acknowledgedResponsesAreEvictedAndTheirRetriesRejected() {
    RequestId first = new RequestId("cli-1", 1, 0, 1);
    RequestId second = new RequestId("cli-1", 2, 0, 1);
    cluster.send(first, openSession());
    Outcome response = cluster.send(second, openSession());
    cluster.send(TestCommands.requestId("cli-2", 1, 0), openSession());

    cluster.send(new RequestId("cli-1", 3, 0, 2), openSession());

    assertThat(cluster.last().touched().get(StoredResponse.keyOf("cli-1", 1))).isEmpty();
    StateFixture restored = new StateFixture(ClusterState.restore(cluster.entities()));
    for (StateFixture each : List.of(cluster, restored)) {
      assertThat(each.send(second, openSession())).isEqualTo(response);
      assertThat(each.send(first, openSession()))
          .isInstanceOfSatisfying(
              Outcome.Rejected.class,
              rejection -> assertThat(rejection.field()).isEqualTo("id.sequence"));
      assertThat(each.events()).isEmpty();
    }
  }

  /**
   * The client's latest response stays cached, so that late duplicates of its earlier commands are
   * still rejected.
   */
  @Test
  void aClientsAcknowledgementOutlivesItsEvictedResponses() {
    for (int i = 1; i <= 100; i++) {
      cluster.send(new RequestId("cli-1", i, 0, i), openSession());
    }

    assertThat(cluster.entities().filter(StoredResponse.class::isInstance)).hasSize(1);
    for (int i = 1; i < 100; i++) {
      assertThat(cluster.send(new RequestId("cli-1", i, 0, 0), openSession()))
          .isInstanceOf(Outcome.Rejected.class);
    }
  }

  /** A client cannot have received the response to the command that it is sending right now. */
  @Test
  void anAcknowledgementBeyondTheRequestsOwnSequenceIsCapped() {
    cluster.send(new RequestId("cli-1", 12, 0, 3), openSession());
    RequestId tooMuch = new RequestId("cli-1", 5, 0, 10);
    Outcome response = cluster.send(tooMuch, openSession());

    StateFixture restored = new StateFixture(ClusterState.restore(cluster.entities()));

    for (StateFixture each : List.of(cluster, restored)) {
      assertThat(each.send(tooMuch, openSession())).isEqualTo(response);
      assertThat(each.send(new RequestId("cli-1", 7, 0, 3), openSession()))
          .isInstanceOf(Outcome.Applied.class);
    }
  }

  /**
   * A restarted coordinator must evict the same responses as the others, even if many of them share
   * a revision.
   */
  @Test
  void aRestoredStateEvictsResponsesInTheSameOrderAfterARaise() {
    cluster = new StateFixture(FeatureLevel.FIRST);
    GroupCommand noOp = new GroupCommand.UpdateGroup("orders", GroupSpec.DEFAULT, 0);
    cluster.accept(create("orders"));
    for (int i = StateLimits.RESPONSES_KEPT; i > 0; i--) {
      cluster.send(TestCommands.requestId("cli-1", i, cluster.state().revision()), noOp);
    }
    cluster.raiseLevel();
    for (int i = 10; i > 0; i--) {
      cluster.send(TestCommands.requestId("cli-2", i, cluster.state().revision()), noOp);
    }
    ClusterState restored = ClusterState.restore(cluster.entities());

    for (int i = 1; i <= StateLimits.RESPONSES_KEPT + 5; i++) {
      RequestId id = TestCommands.requestId("cli-3", i, cluster.state().revision());
      Round later =
          new Round(
              new RoundId(new UUID(0, 0), i),
              1_000_000_000,
              List.of(),
              List.of(new CommandRequest(id, Actor.SYSTEM, openSession())),
              FeatureLevel.LATEST);
      RoundResult here = StateMachine.apply(cluster.state(), later);
      assertThat(StateMachine.apply(restored, later).touched().keySet())
          .isEqualTo(here.touched().keySet());
    }
  }

  private void assertStale(Outcome outcome) {
    assertThat(outcome).isInstanceOf(Outcome.Rejected.class);
    Outcome.Rejected rejected = (Outcome.Rejected) outcome;
    assertThat(rejected.code()).isEqualTo(Code.STALE_REQUEST);
    assertThat(rejected.field()).isEqualTo("id.base_revision");
    assertThat(cluster.events()).isEmpty();
  }

  private static Command create(String group) {
    return new GroupCommand.CreateGroup(group, GroupSpec.DEFAULT);
  }

  private static Command openSession() {
    return TestCommands.openSession("agent");
  }
}
