package io.baton.jepsen.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.clients.ConformanceGroup.Client;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.FailoverPolicy;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks for every client that {@code max-silence} moves hung work, and leaves idle work alone. The
 * clients' scenarios run at the same time, because each has to wait.
 *
 * <p>The scenario "hang" waits for ever in the first iteration of its loop. "spin" is a regular
 * expression that keeps all other code of the process from running.
 */
@Tag(Tier.SOAK)
@Tag(Area.PROGRAMS)
@Requires({Need.PYTHON_SERVICES, Need.NODE, Need.GO})
@WithTestbed
final class StalledWorkIT {
  static final GroupSpec SPEC =
      GroupSpec.newBuilder()
          .setTtlMillis(30_000)
          .setFailover(FailoverPolicy.newBuilder().setCoolDownMillis(0))
          .setMaxSilenceMillis(2_000)
          .build();

  private static final Map<Client, ConformanceGroup> GROUPS = new EnumMap<>(Client.class);

  @BeforeAll
  static void startGroups(Testbed testbed) throws Exception {
    testbed.startCluster(1);
    for (Client client : Client.values()) {
      GROUPS.put(client, new ConformanceGroup(testbed, client, SPEC));
    }
  }

  @Test
  void workThatHangsMovesAndTheHistoryNamesItsLine() throws Exception {
    assertWorkMoves("hang", List.of(Client.values()));
  }

  @Test
  void workThatBlocksItsWholeProcessMovesAndTheHistoryNamesItsLine() throws Exception {
    assertWorkMoves("spin", List.of(Client.PYTHON, Client.NODE));
  }

  @Test
  void workThatOnlyWaitsForTheEndOfItsGrantKeepsTheRoleWithANote() throws Exception {
    Map<Client, WorkLog.Line> work = new EnumMap<>(Client.class);
    for (Client client : Client.values()) {
      work.put(client, GROUPS.get(client).begin("role", "sleep"));
    }

    for (ConformanceGroup each : GROUPS.values()) {
      Await.until(
          "the note in " + each.group.name(), Duration.ofMinutes(2), () -> isUnwatched(each.group));
    }

    for (Client client : Client.values()) {
      ConformanceGroup each = GROUPS.get(client);
      assertThat(each.log.lines()).last().isEqualTo(work.get(client));
      each.switchOver();
    }
  }

  private static boolean isUnwatched(TestGroup group) {
    return group.actives().stream()
        .flatMap(id -> group.member(id).stream())
        .anyMatch(member -> member.getReadinessDetail().startsWith("unwatched: "));
  }

  private static void assertWorkMoves(String scenario, List<Client> clients) throws Exception {
    for (Client client : clients) {
      var _ = GROUPS.get(client).begin("role", scenario);
    }
    for (Client client : clients) {
      GROUPS.get(client).awaitFailover();
      assertThat(history(GROUPS.get(client).group))
          .containsPattern("stalled: .*" + scenario + " \\((conformance|main)\\.\\w+:\\d+");
    }
  }

  static void awaitHistory(TestGroup group, String text) throws InterruptedException {
    Await.until(
        text + " in the history of " + group.name(),
        Duration.ofMinutes(2),
        () -> history(group).contains(text));
  }

  static String history(TestGroup group) {
    return group.operator().history().list(group.name()).stream()
        .map(Event::getText)
        .collect(Collectors.joining("\n"));
  }
}
