package io.baton.coordinator.service;

import io.baton.coordinator.codec.HistoryCodec;
import io.baton.coordinator.memory.InMemoryCoordinator;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.model.CoordinatorInfo;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a {@link ChangingFleet} for months without any housekeeping, and then lets the built CLI
 * check a coordinator that has the resulting state.
 *
 * <p>A year of new member names, terminated hosts and renamed jobs must end with {@code status
 * --check} OK, and at most double the state of its second month.
 */
@Tag(Area.OPERATIONS)
final class SimulatedYearTest {
  @TempDir Path directory;

  @Test
  @Tag(Tier.SOAK)
  void aYearOfChangingNamesEndsHealthyAndSmall() throws Exception {
    try (SimulatedLeader leader = startedDaysAgo(365)) {
      ChangingFleet fleet = new ChangingFleet(leader);
      fleet.runDays(60);
      int earlyState = stateBytes(leader);
      int earlyHistory = historyBytes(leader);

      fleet.runDays(305);

      int state = stateBytes(leader);
      int history = historyBytes(leader);
      System.out.printf(
          "state: %d, then %d bytes; history: %d, then %d bytes%n",
          earlyState, state, earlyHistory, history);
      SoftAssertions softly = new SoftAssertions();
      softly.assertThat(fleet.terminatedHosts).isEqualTo(ChangingFleet.HOSTS_PER_YEAR);
      softly.assertThat(fleet.refusedDrains).as("refused drains").isZero();
      softly.assertThat(state).as("%s", leader.stateBytes()).isLessThanOrEqualTo(2 * earlyState);
      softly.assertThat(history).as("history").isLessThanOrEqualTo(2 * earlyHistory);
      softly.assertThat(checkStatus(leader.state())).startsWith("exit code 0: OK");
      softly.assertAll();
    }
  }

  private SimulatedLeader startedDaysAgo(int days) throws IOException {
    // The fleet needs one more hour for its first start.
    long startMillis =
        System.currentTimeMillis() - days * StateLimits.DAY_MILLIS - StateLimits.HOUR_MILLIS;
    return new SimulatedLeader(directory, startMillis);
  }

  private static int stateBytes(SimulatedLeader leader) {
    return leader.stateBytes().values().stream().mapToInt(Integer::intValue).sum();
  }

  private static int historyBytes(SimulatedLeader leader) {
    return leader.history().stream().mapToInt(event -> HistoryCodec.encode(event).length).sum();
  }

  /** The coordinator's clock stands still, so that the simulated members do not expire. */
  private static String checkStatus(ClusterState state) throws Exception {
    ExecutorService core = Executors.newSingleThreadExecutor();
    try (InMemoryCoordinator coordinator =
        new InMemoryCoordinator(core, () -> 1, api -> api, state)) {
      CoordinatorInfo self =
          new CoordinatorInfo(
              "n1", "directory", coordinator.endpoint(), "n1:7002", "n1:7001", false);
      coordinator
          .callOnCore(node -> {
            node.submit(
                CommandRequest.of(new ClusterCommand.RegisterCoordinator(self)),
                new RecordedReply<>());
            return self;
          })
          .join();
      Process cli =
          new ProcessBuilder(
                  System.getProperty("baton.home") + "/bin/baton",
                  "status",
                  "--check",
                  "--timeout=2m",
                  "-e",
                  coordinator.endpoint())
              .redirectErrorStream(true)
              .start();
      String output = new String(cli.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return "exit code "
          + cli.waitFor()
          + ": "
          + output.substring(0, Math.min(2_000, output.length()));
    } finally {
      core.shutdownNow();
    }
  }
}
