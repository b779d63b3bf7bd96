package io.baton.jepsen.clients;

import io.baton.jepsen.clients.ConformanceGroup.Client;
import io.baton.jepsen.clients.WorkLog.Line;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.server.Redis;
import io.baton.jepsen.testbed.Member;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.JobOutcome;
import io.baton.proto.v1.JobRecord;
import io.baton.testing.Area;
import io.baton.testing.FreePorts;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import static io.baton.jepsen.clients.Languages.source;
import static io.baton.jepsen.clients.Languages.tool;
import static io.baton.jepsen.supervised.MemberPair.MEMBERS;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks for every client that a grant covers its work until the work has ended, and no longer.
 *
 * <p>Each client has a program that waits for a batch in its language's usual way. The batch runs
 * in a "thread", an "executor", a "child" or a "grandchild". It records "working" until a second
 * after it was asked to end, and then "done". The scenario "sleep" only waits to be cancelled.
 */
@Tag(Tier.GATE)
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
    "PYTHON, executor"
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
    for (int i = 0; i < 25; i++) {
      group.log.awaitNext("the unrelated orphan", line -> line.kind().equals("orphan"));
    }

    group.switchOver();

    assertThat(group.awaitSuccessor(work).detail()).isEqualTo("done");
    for (String kind : List.of("thread", "child", "orphan")) {
      group.log.awaitNext("the unrelated " + kind, line -> line.kind().equals(kind));
    }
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
