package io.baton.jepsen.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.clients.ConformanceGroup.Client;
import io.baton.jepsen.clients.WorkLog.Line;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks for every client that a grant covers its work until the work has ended, and no longer.
 *
 * <p>Each client has a program that waits for a batch in its language's usual way. The batch runs
 * in a "thread", an "executor", a "child" or a "grandchild". It records "working" until a second
 * after it was asked to end, and then "done". The scenario "sleep" only waits to be cancelled.
 */
@Tag(Tier.SOAK)
@Tag(Area.PROGRAMS)
@Requires({Need.PYTHON_SERVICES, Need.NODE, Need.GO})
@WithTestbed
final class ClientConformanceIT {
  private static final Map<Client, ConformanceGroup> GROUPS = new EnumMap<>(Client.class);

  @BeforeAll
  static void startGroups(Testbed testbed) throws Exception {
    testbed.startCluster(1);
    for (Client client : Client.values()) {
      GROUPS.put(client, new ConformanceGroup(testbed, client));
    }
  }

  @ParameterizedTest(name = "{0} {1}")
  @CsvSource({
    "PYTHON, thread", "NODE, thread", "GO, thread",
    "PYTHON, child", "NODE, child", "GO, child",
    "PYTHON, executor", "GO, output"
  })
  void aSwitchoverWaitsForTheWork(Client client, String scenario) throws Exception {
    ConformanceGroup group = GROUPS.get(client);
    Line work = group.begin("role", scenario);

    group.switchOver();

    assertThat(group.awaitSuccessor(work).detail()).isEqualTo("done");
  }

  @ParameterizedTest(name = "{0} grandchild")
  @EnumSource
  void aSwitchoverWaitsForAGrandchildAndLeavesUnrelatedWorkAlone(Client client) throws Exception {
    ConformanceGroup group = GROUPS.get(client);
    Line work = group.begin("role", "grandchild");
    group.order("unrelated", "start");
    // A process that is orphaned just before a cancellation counts as its result.
    group.log.awaitMore(25, "the unrelated orphan", line -> line.kind().equals("orphan"));

    group.switchOver();

    assertThat(group.awaitSuccessor(work).detail()).isEqualTo("done");
    for (String kind : List.of("thread", "child", "orphan")) {
      group.log.awaitNext("the unrelated " + kind, line -> line.kind().equals(kind));
    }
  }

  @ParameterizedTest(name = "{0} earlier timeout")
  @EnumSource
  void aSwitchoverWaitsForWhatAnEarlierTimeoutHasLeftRunning(Client client) throws Exception {
    ConformanceGroup group = GROUPS.get(client);
    Line work = group.begin("role", "timeout");
    group.log.awaitMore(40, "the orphan", work::equals);

    group.switchOver();

    assertThat(group.awaitSuccessor(work).detail()).isEqualTo("done");
  }

  @ParameterizedTest(name = "{0} sleep")
  @EnumSource
  void workThatSleepsUntilItIsCancelledHandsOver(Client client) throws Exception {
    ConformanceGroup group = GROUPS.get(client);
    Line work = group.begin("role", "sleep");

    group.switchOver();

    assertThat(group.awaitSuccessor(work)).isEqualTo(work);
  }

  @ParameterizedTest(name = "{0} cancelled lock")
  @EnumSource
  void aLockThatItsCallerCancelsIsKeptUntilTheWorkHasEnded(Client client) throws Exception {
    ConformanceGroup group = GROUPS.get(client);
    Line work = group.begin("lock", "grandchild");

    group.order("cancel", "now");

    assertThat(group.awaitSuccessor(work).detail()).isEqualTo("done");
  }

  @ParameterizedTest(name = "{0} swallowed timeout")
  @EnumSource
  void aLockIsKeptUntilWhatASwallowedTimeoutHasLeftRunningHasEnded(Client client) throws Exception {
    ConformanceGroup group = GROUPS.get(client);

    Line work = group.begin("lock", "timeout");

    assertThat(group.awaitSuccessor(work).detail()).isEqualTo("done");
  }

  @ParameterizedTest(name = "{0} daemon")
  @EnumSource
  void aDaemonOutlivesTheLockUnderWhichItWasStarted(Client client) throws Exception {
    ConformanceGroup group = GROUPS.get(client);

    Line work = group.begin("lock", "daemon");

    assertThat(group.awaitSuccessor(work).detail()).isEqualTo("working");
    // After SIGTERM, it would write at most 11 more of these lines.
    group.log.awaitMore(12, "the daemon", work::equals);
  }

  @ParameterizedTest(name = "{0} lost lock")
  @EnumSource
  void theWorkUnderALostLockIsKilledAndTheProgramSurvives(Client client) throws Exception {
    ConformanceGroup group = GROUPS.get(client);
    Line work = group.begin("lock", "grandchild");

    group.revokeLock();

    assertThat(group.awaitSuccessor(work).detail()).isEqualTo("working");
    assertThat(ProcessHandle.allProcesses().flatMap(each -> each.info().commandLine().stream()))
        .filteredOn(line -> line.contains(work.holder()))
        .isEmpty();
  }
}
