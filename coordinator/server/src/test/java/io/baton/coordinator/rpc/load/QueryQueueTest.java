package io.baton.coordinator.rpc.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.rpc.FakeApi;
import io.baton.coordinator.service.LeaderHint;
import io.baton.coordinator.service.RecordedReply;
import io.baton.coordinator.service.RequestFailure;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class QueryQueueTest {
  private static final long QUERY_NANOS = QueryQueue.MAX_WAIT_NANOS / 10;

  private final FakeApi api = new FakeApi().bootstrapped();
  private final Queue<Runnable> lane = new ArrayDeque<>();
  private final List<String> served = new ArrayList<>();
  private long nanos;
  private final QueryQueue queries = new QueryQueue(api, lane::add, () -> nanos);

  @Test
  void eachQueryHasATaskOfItsOwnAfterItsRound() {
    read("a");
    read("a");
    queries.read(true, _ -> served.add("command"), new RecordedReply<>());
    assertThat(api.linearizableReads).hasValue(3);
    assertThat(served).isEmpty();

    lane.remove().run();

    assertThat(served).containsExactly("a");
  }

  @Test
  void clientsTakeTurns() {
    Stream.of("a", "a", "a", "b").forEach(this::read);

    runLane();

    assertThat(served).containsExactly("a", "b", "a", "a");
  }

  @Test
  void aQueryThatHasWaitedForTooManyOthersIsShed() {
    List<RecordedReply<Boolean>> replies = Stream.generate(() -> read("a")).limit(20).toList();

    runLane();

    assertThat(served).hasSize(11);
    assertThat(replies.getLast().failure()).isEqualTo(new RequestFailure.Overloaded());
  }

  @Test
  void neitherAStallNorOneSlowQueryShedsAnother() {
    queries.readInTurn(
        "a", false, _ -> nanos += 10 * QueryQueue.MAX_WAIT_NANOS, new RecordedReply<>());
    read("b");
    nanos += 10 * QueryQueue.MAX_WAIT_NANOS;

    runLane();

    assertThat(served).containsExactly("b");
  }

  @Test
  void aQueryInStepsEndsBeforeTheNextBegins() {
    queries.readInTurn(
        "a",
        false,
        _ -> {
          queries.continueWith(() -> served.add("second step"));
          return served.add("first step");
        },
        new RecordedReply<>());
    read("b");

    runLane();

    assertThat(served).containsExactly("first step", "second step", "b");
  }

  @Test
  void aQueryWhoseRoundFailsDoesNotRun() {
    api.injectedFailure = new RequestFailure.NotLeader(LeaderHint.NONE);

    assertThat(read("a").failure()).isEqualTo(api.injectedFailure);
    assertThat(lane).isEmpty();
  }

  private RecordedReply<Boolean> read(String client) {
    RecordedReply<Boolean> reply = new RecordedReply<>();
    queries.readInTurn(
        client,
        true,
        _ -> {
          nanos += QUERY_NANOS;
          return served.add(client);
        },
        reply);
    return reply;
  }

  private void runLane() {
    while (!lane.isEmpty()) {
      lane.remove().run();
    }
  }
}
