package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.baton.agent.Agent;
import io.baton.agent.Cause;
import io.baton.agent.ForcedStopException;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.agent.internal.runtime.Supervision;
import io.baton.proto.v1.Mode;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rebalances four groups, in all of which member a is active because member b has joined late. */
@Tag(Tier.SLOW)
final class RebalanceCommandTest {
  private final LiveCluster cluster = new LiveCluster();
  private volatile Runnable whenAStops = () -> {};
  private volatile Runnable whenBStarts = () -> {};

  private record Service(Runnable start, Runnable stop) implements RoleListener {
    @Override
    public void onActive(Lease lease) {
      start.run();
    }

    @Override
    public void onPassive(Cause cause) {
      stop.run();
    }
  }

  RebalanceCommandTest() throws IOException {
    for (String group : List.of("g1", "g2", "g3", "g4")) {
      cluster.createGroup(group, Mode.MODE_ACTIVE_PASSIVE);
      cluster.join(
          group, "a", agent -> agent.listener(new Service(() -> {}, () -> whenAStops.run())));
      cluster.join(
          group, "b", agent -> agent.listener(new Service(() -> whenBStarts.run(), () -> {})));
    }
  }

  private static void throwDiskFull() {
    throw new IllegalStateException("disk full");
  }

  @AfterEach
  void close() {
    whenAStops = () -> {};
    whenBStarts = () -> {};
    cluster.close();
  }

  @Test
  void carriesOutWhatADryRunShowsAndThenHasNothingToMove() {
    assertThat(cluster.baton("rebalance g1 missing").code()).isEqualTo(6);
    assertThat(JsonParser.parseString(cluster.baton("rebalance --dry-run -o json").out()))
        .isEqualTo(
            JsonParser.parseString(
                """
                {"dryRun": true, "skipped": [], "error": "",
                 "moves": [{"group": "g1", "slot": 0, "from": "a", "to": "b", "outcome": "PLANNED"},
                           {"group": "g2", "slot": 0, "from": "a", "to": "b", "outcome": "PLANNED"}],
                 "members": [{"member": "a", "before": 4, "after": 2},
                             {"member": "b", "before": 0, "after": 2}]}
                """));
    assertThat(cluster.holders()).containsOnly("a");

    CommandRun run = cluster.baton("rebalance");

    assertThat(run.code()).as(run.err()).isZero();
    assertThat(run.out())
        .containsSubsequence("Moving g1 from a to b", "Done", "Moving g2", "2 of 2");
    assertThat(cluster.holders()).containsExactly("b", "b", "a", "a");
    assertThat(cluster.baton("rebalance").out()).contains("Nothing to move");
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.OPERATIONS)
  void stopsIfTheNextMoveIsNoLongerAllowed() {
    whenBStarts = () -> cluster.baton("pause g2 --reason test");
    assertStopsAfterTheFirstMove(5, "DONE", "it is paused");
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.OPERATIONS)
  void stopsIfTheTargetFailsToStart() {
    whenBStarts = RebalanceCommandTest::throwDiskFull;
    assertStopsAfterTheFirstMove(1, "FAILED", "not b");
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.OPERATIONS)
  void stopsIfTheHolderDoesNotStopCleanly() {
    whenAStops =
        () -> {
          throw new ForcedStopException("the process was killed");
        };
    assertStopsAfterTheFirstMove(1, "FORCED", "was forced");
  }

  @Test
  @Tag(Tier.GATE)
  @Tag(Area.OPERATIONS)
  void onlyTheFirstSuccessorSettlesAloneAndALaterFailureIsReported() {
    Map<String, Agent> successors = new TreeMap<>();
    for (String group : List.of("h1", "h2", "h3", "h4")) {
      cluster.createGroup(group, Mode.MODE_ACTIVE_PASSIVE);
      cluster.join(group, "a", agent -> agent);
      successors.put(
          group, cluster.join(group, "b", agent -> agent.settleTime(Duration.ofMillis(1))));
      Supervision successor = Supervision.of(successors.get(group), group);
      successor.settleUnless(false);
      successor.setWorking(false);
    }
    CompletableFuture<CommandRun> rebalance =
        CompletableFuture.supplyAsync(
            () -> cluster.baton("rebalance h1 h2 h3 h4 -o json"), task -> new Thread(task).start());

    LiveCluster.eventually(() -> successors.get("h1").group().lease().isPresent());
    assertThat(cluster.holders()).endsWith("b", "a", "a", "a");
    Supervision.of(successors.get("h1"), "h1").setWorking(true);
    LiveCluster.eventually(() -> successors.get("h4").group().lease().isPresent());
    Supervision.of(successors.get("h2"), "h2").setWorking(true);
    successors.get("h3").group().fail("disk full");
    Supervision.of(successors.get("h4"), "h4").setWorking(true);

    CommandRun run = rebalance.join();
    assertThat(run.code()).as(run.err()).isEqualTo(1);
    assertThat(run.out()).containsSubsequence("DONE", "DONE", "FAILED", "DONE", "disk full");
    assertThat(cluster.holders()).endsWith("b", "b", "a", "b");
  }

  private void assertStopsAfterTheFirstMove(int code, String outcome, String error) {
    CommandRun run = cluster.baton("rebalance -o json");

    assertThat(run.code()).as(run.err()).isEqualTo(code);
    assertThat(run.out()).containsSubsequence(outcome, "PLANNED", error);
    assertThat(run.err()).contains(error);
    assertThat(cluster.holders()).endsWith("a", "a", "a");
  }
}
