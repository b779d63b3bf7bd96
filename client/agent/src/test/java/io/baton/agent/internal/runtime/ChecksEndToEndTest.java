package io.baton.agent.internal.runtime;

import static io.baton.agent.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.ReportableException;
import io.baton.agent.health.CheckSettings;
import io.baton.agent.internal.base.FailureText;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.Check;
import io.baton.proto.v1.CommandCheck;
import io.baton.proto.v1.DiskCheck;
import io.baton.proto.v1.GrpcCheck;
import io.baton.proto.v1.HttpCheck;
import io.baton.proto.v1.TcpCheck;
import io.baton.testing.Tier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that health checks and progress loops determine a member's readiness, whether the service
 * or the group's spec defines them.
 */
@Tag(Tier.SLOW)
final class ChecksEndToEndTest extends AgentWithCoordinator {
  private static final CheckSettings OFTEN =
      new CheckSettings(Duration.ofMillis(10), Duration.ofMillis(500), 1, 3);

  @Test
  void aMemberIsReadyWhenItsChecksPassAndUnhealthyWithTheReasonOfTheOneThatFails() {
    AtomicBoolean broken = new AtomicBoolean();
    AgentBuilder builder =
        builder()
            .check("always", () -> {}, OFTEN)
            .check(
                "db",
                () -> {
                  if (broken.get()) {
                    throw new ReportableException("connection refused");
                  }
                },
                OFTEN);
    try (Agent agent = builder.start()) {
      awaitReadiness("READY");
      broken.set(true);
      awaitReadiness("UNHEALTHY check db: connection refused");
      broken.set(false);
      awaitReadiness("READY");
      agent.group().syncing();
      awaitReadiness("SYNCING waiting for the service to call ready()");
    }
  }

  @Test
  void checksWhileActiveApplyOnlyWhileTheMemberHoldsALease() {
    AtomicBoolean up = new AtomicBoolean();
    AtomicInteger runs = new AtomicInteger();
    AgentBuilder builder =
        builder()
            .checksWhileActive(true)
            .check(
                "port",
                () -> {
                  runs.incrementAndGet();
                  if (!up.get()) {
                    throw new ReportableException("connection refused");
                  }
                },
                OFTEN);
    try (Agent agent = builder.start()) {
      awaitReadiness("READY");
      assertThat(agent.group().lease()).isEmpty();
      assertThat(runs).hasValue(0);
      long epoch = coordinator.grant("orders");
      await().until(() -> runs.get() > 3);
      assertThat(coordinator.hasReceivedStarted(epoch)).isFalse();

      up.set(true);
      await().until(() -> coordinator.hasReceivedStarted(epoch));
      up.set(false);
      awaitReadiness("UNHEALTHY check port: connection refused");
      coordinator.revoke("orders", io.baton.proto.v1.Cause.CAUSE_UNHEALTHY);
      awaitReadiness("READY");
    }
  }

  @Test
  void aLeaseThatEndsWhileItsChecksFailIsGivenUp() {
    AtomicInteger runs = new AtomicInteger();
    AgentBuilder builder =
        builder()
            .checksWhileActive(true)
            .check(
                "port",
                () -> {
                  runs.incrementAndGet();
                  throw new ReportableException("connection refused");
                },
                OFTEN);
    try (Agent agent = builder.start()) {
      awaitReadiness("READY");
      long epoch = coordinator.grant("orders");
      await().until(() -> runs.get() > 0);
      assertThat(agent.group().lease()).isEmpty();
      coordinator.revoke("orders", io.baton.proto.v1.Cause.CAUSE_SWITCHOVER);
      await().until(() -> coordinator.hasReceivedStopped(epoch));
    }
  }

  @Test
  void workThatEndsBeforeItsChecksHavePassedIsNeverReportedAsStarted() {
    AtomicInteger runs = new AtomicInteger();
    AgentBuilder builder =
        builder()
            .checksWhileActive(true)
            .check(
                "port",
                () -> {
                  runs.incrementAndGet();
                  throw new ReportableException("connection refused");
                },
                OFTEN);
    try (Agent agent = builder.start()) {
      awaitReadiness("READY");
      long epoch = coordinator.grant("orders");
      await().until(() -> runs.get() > 0);
      agent.group().resign("the command exited with 0");
      await().until(() -> coordinator.hasReceivedStopped(epoch));
      assertThat(coordinator.hasReceivedStarted(epoch)).isFalse();
    }
  }

  @Test
  void aProbeIsSilentOnlyIfItHasHadAResponseAndNowGetsNone() throws IOException {
    try (Agent agent = builder().allowSpecCommands(true).start()) {
      Supervision supervision = Supervision.of(agent, "orders");
      try (ServerSocket server = new ServerSocket(0, 1_000, InetAddress.getLoopbackAddress())) {
        coordinator.specChecks(
            check("port")
                .setTcp(TcpCheck.newBuilder().setAddress("127.0.0.1:" + server.getLocalPort()))
                .build(),
            check("script").setCommand(CommandCheck.newBuilder().addArgv("false")).build());
        await().until(() -> coordinator.lastReadiness().startsWith("UNHEALTHY check spec/script"));
        await().until(() -> supervision.probes().getFirst().verdict().isHealthy());
        assertThat(supervision.probes()).allMatch(probe -> probe.silentSinceNanos().isEmpty());
      }

      await().until(() -> supervision.probes().getFirst().silentSinceNanos().isPresent());
      assertThat(supervision.probes().getLast().silentSinceNanos()).isEmpty();
    }
  }

  private static void run(Agent agent, String name, int times, boolean fails) {
    for (int i = 0; i < times; i++) {
      try {
        agent
            .group()
            .runScheduled(
                name,
                _ -> {
                  if (fails) {
                    throw new ReportableException("no database");
                  }
                });
      } catch (ReportableException expected) {
        // The caller's timer would log it.
      }
    }
  }

  private static List<String> conditions(Agent agent) {
    return ((RunningAgent) agent)
        .engine().groups().get("orders").status().health().conditions().stream()
            .map(each -> each.source() + " " + each.kind())
            .toList();
  }

  @Test
  void aScheduledCallThatKeepsThrowingCountsAgainstTheMemberUntilTheLeaseEnds() {
    try (Agent agent = builder().start()) {
      awaitReadiness("READY");
      coordinator.grant("orders");
      await().until(() -> agent.group().lease().isPresent());

      run(agent, "billing", 3, true);
      assertThat(conditions(agent)).containsExactly("OTHER_WORK FAILING");
      run(agent, "billing", 1, true);
      assertThat(conditions(agent)).containsExactly("WORK FAILING");
      run(agent, "cleanup", 1, false);
      assertThat(conditions(agent)).containsExactly("PART_OF_WORK FAILING");
      run(agent, "billing", 1, false);
      assertThat(conditions(agent)).isEmpty();

      run(agent, "billing", 65, true);
      awaitReadiness("UNHEALTHY billing keeps failing: no database");
      coordinator.revoke("orders", io.baton.proto.v1.Cause.CAUSE_UNHEALTHY);
      awaitReadiness("READY");
    }
  }

  @Test
  void aUsersReasonIsNeverACode() {
    try (Agent agent = builder().start()) {
      agent.group().unhealthy("stalled: replica is behind");
      assertThat(agent.isBroken()).isFalse();
      awaitReadiness("UNHEALTHY reported: stalled: replica is behind");
    }
  }

  @Test
  void aStandbyReportsACheckThatItCouldNotRunWhenActive() {
    coordinator.specChecks(
        check("script").setCommand(CommandCheck.newBuilder().addArgv("true")).build());
    try (Agent _ = builder().checksWhileActive(true).start()) {
      await().until(() -> coordinator.lastReadiness().startsWith("READY check-not-run"));
    }
  }

  private static Check.Builder check(String name) {
    return Check.newBuilder()
        .setName(name)
        .setIntervalMillis(10)
        .setTimeoutMillis(2_000)
        .setRise(1)
        .setFall(2);
  }

  private static Check disk(String name, Path path) {
    return check(name)
        .setDisk(DiskCheck.newBuilder().setPath(path.toString()).setMinFreeBytes(1))
        .build();
  }

  @Test
  void specChecksCanBeAddedAndRemovedAndAffectReadiness(@TempDir Path directory)
      throws IOException {
    Path data = Files.createDirectory(directory.resolve("data"));
    try (Agent agent = builder().check("always", () -> {}, OFTEN).start()) {
      awaitReadiness("READY");
      coordinator.specChecks(disk("data", data));
      coordinator.grant("orders");
      await().until(() -> agent.group().lease().isPresent());
      awaitReadiness("READY");

      Files.delete(data);
      awaitReadiness("UNHEALTHY check spec/data: " + data + " does not exist");

      coordinator.specChecks();
      awaitReadiness("READY");
      coordinator.specChecks(disk("data", data), disk("root", directory));
      awaitReadiness("UNHEALTHY check spec/data: " + data + " does not exist");
      Files.createDirectory(data);
      awaitReadiness("READY");
    }
  }

  @Test
  void aMemberIsNotReadyBeforeTheGroupsChecksHavePassed(@TempDir Path directory) {
    coordinator.specChecks(disk("data", directory.resolve("nowhere")));
    try (Agent agent = builder().start()) {
      awaitReadiness(
          "UNHEALTHY check spec/data: " + directory.resolve("nowhere") + " does not exist");

      assertThat(
              coordinator.received().stream()
                  .filter(AgentMessage::hasReport)
                  .map(m -> m.getReport().getReadiness().name()))
          .doesNotContain("READINESS_READY");
      assertThat(agent.groups()).containsExactly("orders");
    }
  }

  @Test
  void aSpecCommandRunsOnlyIfTheServiceAllowsIt(@TempDir Path directory) throws IOException {
    // A run may outlive the test, so it must not create a file while the directory is deleted.
    Path trace = Files.createFile(directory.resolve("trace"));
    Check command =
        check("erase")
            .setCommand(
                CommandCheck.newBuilder()
                    .addAllArgv(List.of("sh", "-c", "rm -f " + trace + "; exit 3")))
            .build();
    coordinator.specChecks(command, Check.newBuilder().setName("newer").build());
    try (Agent agent = builder().start()) {
      awaitReadiness(
          "READY check-not-run: check spec/erase is not run: the service does not allow command checks from the"
              + " group's spec; check spec/newer is not run: this agent version does not support"
              + " its type");
      coordinator.specChecks(command);
      awaitReadiness(
          "READY check-not-run: check spec/erase is not run: the service does not allow command checks from the"
              + " group's spec");
      assertThat(agent.groups()).containsExactly("orders");
    }
    assertThat(trace).exists();

    try (Agent agent = builder().allowSpecCommands(true).start()) {
      awaitReadiness("UNHEALTHY check spec/erase: sh exited with code 3" + FailureText.SEE_LOG);
      assertThat(trace).doesNotExist();
      assertThat(agent.groups()).containsExactly("orders");
    }
  }

  /** Runs a TCP check that passes, and HTTP and gRPC checks that fail. */
  @Test
  void runsEachTypeOfSpecCheck() {
    coordinator.specChecks(
        check("tcp").setTcp(TcpCheck.newBuilder().setAddress(coordinator.address())).build());
    try (Agent agent = builder().start()) {
      awaitReadiness("READY");
      coordinator.specChecks(
          check("http").setHttp(HttpCheck.newBuilder().setUrl("http://[")).build());
      await().until(() -> coordinator.lastReadiness().startsWith("UNHEALTHY check spec/http: "));
      coordinator.specChecks(
          check("grpc").setGrpc(GrpcCheck.newBuilder().setAddress(coordinator.address())).build());
      await()
          .until(() ->
              coordinator
                  .lastReadiness()
                  .startsWith(
                      "UNHEALTHY check spec/grpc: " + coordinator.address() + ": UNIMPLEMENTED"));
      assertThat(agent.groups()).containsExactly("orders");
    }
  }

  @Test
  void aHangingCheckTimesOutAndIsNotRunConcurrently() {
    AtomicInteger running = new AtomicInteger();
    AtomicInteger maxConcurrent = new AtomicInteger();
    CountDownLatch end = new CountDownLatch(1);
    AgentBuilder builder =
        builder()
            .check(
                "stuck",
                () -> {
                  maxConcurrent.accumulateAndGet(running.incrementAndGet(), Math::max);
                  awaitUninterruptibly(end);
                  running.decrementAndGet();
                },
                OFTEN.within(Duration.ofMillis(200)));
    try (Agent agent = builder.start()) {
      awaitReadiness("UNHEALTHY check stuck: timed out after 200 ms");
      assertThat(maxConcurrent.get()).isEqualTo(1);
      end.countDown();
      await().until(() -> coordinator.lastReadiness().equals("READY"));
      assertThat(agent.groups()).containsExactly("orders");
    }
  }

  /** Waits for the latch and ignores interrupts. */
  private static void awaitUninterruptibly(CountDownLatch end) {
    while (end.getCount() > 0) {
      try {
        end.await();
      } catch (InterruptedException e) {
        // The check ignores its interrupt.
      }
    }
  }

  @Test
  void aStalledLoopMakesItsMemberUnhealthy() {
    AtomicBoolean moving = new AtomicBoolean(true);
    try (Agent agent = builder().progress("poll", Duration.ofSeconds(1)).start()) {
      Thread loop =
          new Thread(() -> {
            while (moving.get()) {
              agent.group().progress("poll");
              Thread.onSpinWait();
            }
          });
      loop.start();
      awaitReadiness("READY");
      moving.set(false);
      awaitReadiness(
          "UNHEALTHY check poll: no progress for more than 1000 ms" + FailureText.SEE_LOG);
      assertThatThrownBy(() -> agent.group().progress("other")).hasMessageContaining("other");
    }
  }
}
