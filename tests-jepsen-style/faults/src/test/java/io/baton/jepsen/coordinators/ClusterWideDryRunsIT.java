package io.baton.jepsen.coordinators;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.agent.runtime.AgentRuntime;
import io.baton.agent.watch.GroupWatch;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.operator.ClusterAdmin;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.AddCoordinatorRequest;
import io.baton.proto.v1.ChangeAccessRequest;
import io.baton.proto.v1.Coordinator;
import io.baton.proto.v1.PreviewCoordinatorRemovalRequest;
import io.baton.proto.v1.RemoveCoordinatorRequest;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.baton.tls.PrivateFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Checks what only a cluster of several coordinators shows: clients of a follower, members between
 * two leaders, and the removal of a coordinator.
 */
@Timeout(900)
@Tag(Tier.SOAK)
@Tag(Area.COORDINATORS)
@WithTestbed
final class ClusterWideDryRunsIT {
  private static final ChangeAccessRequest ENABLE =
      ChangeAccessRequest.newBuilder().setEnforce(true).build();

  @Test
  void dryRunsSeeTheWholeClusterAndChangeNothing(Testbed testbed) throws Exception {
    SecuredService service =
        new SecuredService(
            testbed, ClusterPlan.of(3).withFlags("--timing.election-timeout=3s..6s"));
    service.access.setEnforced(false);
    service.tokenDirectory("web");
    service.baton("access grant web agent --groups web --members '*' --token web/token");
    SupervisorProcess member = service.startActive(ClusterPlan.of(1).home(), "host-2", "web");

    checkClientsOfAFollower(service);
    checkMemberBetweenLeaders(testbed, service, member);
    checkRemoval(testbed, service);

    service.assertNeverInterrupted();
  }

  @Test
  void aReplacementIsAcceptedOnceTheNewCoordinatorIsRunning(Testbed testbed) throws Exception {
    LocalCluster cluster = testbed.startCluster(1);
    int added = cluster.plan();
    ClusterAdmin admin = testbed.operator().cluster();
    PreviewCoordinatorRemovalRequest request =
        PreviewCoordinatorRemovalRequest.newBuilder()
            .setRemoval(RemoveCoordinatorRequest.newBuilder().setId("n1"))
            .setReplacement(
                AddCoordinatorRequest.newBuilder()
                    .setId("n2")
                    .setRaftAddress(cluster.raftAddress(added))
                    .setApiAddress(cluster.apiAddress(added)))
            .build();
    assertThatThrownBy(() -> admin.previewRemoval(request))
        .hasMessageContaining("no coordinator responds");

    cluster.start(added);
    await()
        .atMost(SecuredService.TIMEOUT)
        .pollInterval(Duration.ofSeconds(1))
        .ignoreException(CommandFailure.class)
        .until(() -> admin.previewRemoval(request).getAccepted());

    String replace =
        "baton coordinator replace n1 n2 --raft %s --api %s"
            .formatted(cluster.raftAddress(added), cluster.apiAddress(added));
    assertThat(testbed.shell().run(replace + " --dry-run")).contains("1 of 1 voters");
    assertThat(admin.coordinators()).extracting(Coordinator::getId).containsExactly("n1");
    assertThat(testbed.shell().run(replace)).contains("n2 has caught up");
  }

  private static void checkClientsOfAFollower(SecuredService service) throws Exception {
    Path credentials = service.tokenDirectory("proxy");
    service.baton("access grant proxy agent --groups mail --token proxy/token");
    String follower = service.cluster.apiAddress(follower(service, 1));
    try (AgentRuntime runtime = new AgentRuntime(2, credentials);
        GroupWatch watch =
            GroupWatch.builder().endpoints(follower).runtime(runtime).group("web").open()) {
      await().atMost(SecuredService.TIMEOUT).until(watch::isConnected);
      await()
          .atMost(SecuredService.TIMEOUT)
          .until(() -> service.access.preview(ENABLE).getImpact().getClientsCount() == 1);
      assertThat(service.run("access enable --dry-run", ExitCode.PRECONDITION))
          .contains("baton access grant proxy agent --groups mail,web");

      Path next = credentials.resolve("next");
      service.access.issueToken("proxy", Duration.ofHours(1), next);
      await().atMost(SecuredService.TIMEOUT).until(() -> !service.oldTokenUsers().isEmpty());
      PrivateFile.write(credentials.resolve("token"), Files.readString(next));
      await()
          .atMost(SecuredService.TIMEOUT)
          .until(() -> service.oldTokenUsers().isEmpty() && watch.isConnected());
    }
  }

  private static void checkMemberBetweenLeaders(
      Testbed testbed, SecuredService service, SupervisorProcess member) throws Exception {
    String successor = service.cluster.id(follower(service, 1));
    String signal = "kill -%s " + member.supervisor().pid();
    testbed.shell().run(signal.formatted("STOP"));
    try {
      Coordinators.makeLeader(testbed, successor);
      assertThatThrownBy(() -> service.access.setEnforced(true))
          .hasMessageContaining("not reconnected");
    } finally {
      testbed.shell().run(signal.formatted("CONT"));
    }
    service.baton("access enable");
  }

  private static void checkRemoval(Testbed testbed, SecuredService service) throws Exception {
    LocalCluster cluster = service.cluster;
    int healthy = follower(service, 1);
    int failed = follower(service, 2);
    String remove = "coordinator remove --dry-run ";
    service.run(remove + "n9", ExitCode.NOT_FOUND);
    assertThat(service.run(remove + cluster.id(healthy), ExitCode.PRECONDITION))
        .contains("2 of 2 voters");

    cluster.kill9(failed);
    await()
        .atMost(SecuredService.TIMEOUT)
        .until(() ->
            testbed.operator().cluster().coordinators().stream()
                .anyMatch(each -> each.getLastContactMillis() > 7_000));
    assertThat(service.run(remove + "--allow-shrink " + cluster.id(healthy), ExitCode.PRECONDITION))
        .contains("no quorum")
        .containsPattern("web +host-2 +active +stops");
    assertThat(service.baton(remove + "--allow-shrink " + cluster.id(failed)))
        .contains("no further failure");
  }

  private static int follower(SecuredService service, int offset) throws InterruptedException {
    return (service.cluster.awaitLeader(SecuredService.TIMEOUT) + offset) % 3;
  }
}
