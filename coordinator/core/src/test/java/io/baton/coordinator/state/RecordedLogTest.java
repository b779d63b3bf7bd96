package io.baton.coordinator.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.testing.Size;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Logs written by released versions must replay to the recorded digests, because old and new
 * coordinators apply the same log. If this test fails, the change needs a new feature level. Never
 * rewrite a recorded file; add one for each released level.
 *
 * <p>A line {@code cluster NAME} starts an independent log with an empty state.
 */
final class RecordedLogTest {
  private static final Path DIRECTORY = Path.of("src/test/resources/recorded");
  private static final String CLUSTER = "cluster ";

  private static final String COMMANDS_OF_LEVEL_1 =
      """
      Acknowledge AcknowledgePeers CloseSession CreateGroup DeleteGroup Disconnected DrainHost
      DrainMember Expire ExpireSession Failover ForceFree Found Join Lapsed Leave OpenSession
      Pause RegisterCoordinator Resume RetireCoordinator Revoke SetReadiness Settle Started
      Stopped SuspectSelf Switchover Takeover UpdateGroup WaitOver
      """;
  private static final String COMMANDS_ADDED_BY_LEVEL_2 =
      """
      Acquire EnforceAccess Forget GrantAccess RaiseLevel Release Rested Restore Returns
      RevokeAccess Witness
      """;
  private static final String COMMANDS_ADDED_BY_LEVEL_3 =
      """
      AbortHandover DeleteJob DrainZone EnableReleaseRequests FinishJob ForceHandover FreeLock
      MissJob ProposeInSync ReleaseOverdue Releasing ReportCrash ReportReplica RequestJob
      RevokeLock
      """;
  private static final String COMMANDS_ADDED_BY_LEVEL_4 =
      """
      ChangeToken ExpireTokens ForgetAbsent ForgetReplica ReviewJob RunJob StartReplicaTask
      SuspendJob Sweep
      """;
  private static final String COMMANDS_ADDED_BY_LEVEL_5 = "SetObstacle SkipRevisions";
  private static final String COMMANDS_ADDED_BY_LEVEL_6 = "ClaimLease ReportPromises";

  @ParameterizedTest(name = "level {0}")
  @ValueSource(
      ints = {
        FeatureLevel.FIRST,
        FeatureLevel.SECOND,
        FeatureLevel.THIRD,
        FeatureLevel.FOURTH,
        FeatureLevel.FIFTH,
        FeatureLevel.SIXTH
      })
  void aRecordedLogReplaysToTheSameDigests(int level) throws IOException {
    long rounds = 0;
    for (Map.Entry<String, List<String>> cluster : clusters(level).entrySet()) {
      List<String> recorded = cluster.getValue();
      RecordedLog log = new RecordedLog();

      List<String> replayed =
          RecordedLog.rounds(recorded).stream().flatMap(r -> log.record(r).stream()).toList();

      for (int i = 0; i < recorded.size(); i++) {
        assertThat(replayed.get(i))
            .as("%s + %d lines", cluster.getKey(), i)
            .isEqualTo(recorded.get(i));
      }
      rounds += log.applied();
    }
    assertThat(rounds).isGreaterThan(100);
  }

  @ParameterizedTest(name = "level {0}")
  @ValueSource(
      ints = {
        FeatureLevel.FIRST,
        FeatureLevel.SECOND,
        FeatureLevel.THIRD,
        FeatureLevel.FOURTH,
        FeatureLevel.FIFTH,
        FeatureLevel.SIXTH
      })
  @Tag(Tier.SLOW)
  void aRecordedLogCoversEveryCommandOfItsLevelAndTheCommonRejections(int level)
      throws IOException {
    Set<String> accepted = new TreeSet<>();
    Set<Outcome.Code> rejections = new TreeSet<>();
    for (List<String> lines : clusters(level).values()) {
      ClusterState state = ClusterState.empty();
      for (Round round : RecordedLog.rounds(lines)) {
        List<Outcome> outcomes = StateMachine.apply(state, round).outcomes();
        for (int i = 0; i < outcomes.size(); i++) {
          if (outcomes.get(i) instanceof Outcome.Rejected rejected) {
            rejections.add(rejected.code());
          } else {
            accepted.add(round.requests().get(i).command().getClass().getSimpleName());
          }
        }
      }
      assertThat(state.cluster().featureLevel()).isEqualTo(level);
    }

    assertThat(accepted).containsExactlyInAnyOrderElementsOf(commandsOf(level));
    assertThat(rejections)
        .contains(
            Outcome.Code.INVALID,
            Outcome.Code.NOT_FOUND,
            Outcome.Code.ALREADY_EXISTS,
            Outcome.Code.PRECONDITION,
            Outcome.Code.CONFLICT);
  }

  /** The {@code raise-*} transcripts show the cases in which a raise does begin a move. */
  @ParameterizedTest(name = "level {0}")
  @ValueSource(ints = {1, 2, 3, 4, 5, 6})
  void aRaiseInARecordedLogTakesNoLeaseFromItsHolder(int level) throws IOException {
    Round raise =
        TestCommands.round(
            new RoundId(new UUID(0, 0), 1),
            0,
            List.of(),
            List.of(CommandRequest.of(TestCommands.raiseLevel(FeatureLevel.LATEST))));
    int held = 0;
    for (Map.Entry<String, List<String>> cluster : clusters(level).entrySet()) {
      ClusterState state = ClusterState.empty();
      for (Round round : RecordedLog.rounds(cluster.getValue())) {
        StateMachine.apply(state, round);
        if (round.id().sequence() % Size.of(10, 1) == 0) {
          ClusterState raised = ClusterState.restore(state.entities());
          StateMachine.apply(raised, raise);

          assertThat(leases(raised))
              .as("%s, after %s", cluster.getKey(), round)
              .containsAll(leases(state));
          held += leases(state).size();
        }
      }
    }
    assertThat(held).isPositive();
  }

  private static List<Lease> leases(ClusterState state) {
    return state.groups().values().stream().flatMap(Group::leases).toList();
  }

  private static List<String> commandsOf(int level) {
    return Stream.of(
            COMMANDS_OF_LEVEL_1,
            COMMANDS_ADDED_BY_LEVEL_2,
            COMMANDS_ADDED_BY_LEVEL_3,
            COMMANDS_ADDED_BY_LEVEL_4,
            COMMANDS_ADDED_BY_LEVEL_5,
            COMMANDS_ADDED_BY_LEVEL_6)
        .limit(level)
        .flatMap(names -> Stream.of(names.strip().split("\\s+")))
        .toList();
  }

  /**
   * Returns the lines of each cluster in the level's file, keyed by the position of its first line.
   */
  private static Map<String, List<String>> clusters(int level) throws IOException {
    Path file = DIRECTORY.resolve("level-" + level + ".log");
    List<String> lines = Files.readAllLines(file);
    Map<String, List<String>> clusters = new LinkedHashMap<>();
    String position = file + ":1";
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).startsWith(CLUSTER)) {
        position = lines.get(i) + " at " + file + ":" + (i + 2);
      } else {
        clusters.computeIfAbsent(position, key -> new ArrayList<>()).add(lines.get(i));
      }
    }
    return clusters;
  }
}
