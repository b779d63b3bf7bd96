package io.baton.jepsen.coordinators;

import static io.baton.jepsen.coordinators.Coordinators.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.Readiness;
import io.baton.agent.job.Job;
import io.baton.agent.job.Schedule;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.runtime.AgentRuntime;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.machine.FreezableDisk;
import io.baton.jepsen.members.AgentFleet;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import io.baton.tls.Credentials;
import io.baton.tls.authority.Authority;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Freezes the file system with all coordinators' data, certificates, logs, GC logs and temporary
 * files, under mutual TLS. Roles, a lock and a job run must continue, and the coordinators must
 * stay alive. A holder that is lost meanwhile is replaced after the thaw, and until then the status
 * is DOWN.
 */
@Tag(Area.COORDINATORS)
@Requires({Need.NAMESPACES, Need.VOLATILE_DISKS})
@Isolated
@WithTestbed
final class FrozenFileSystemIT {
  private static final Duration TTL = Duration.ofSeconds(5);
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(20);

  /** Where a JVM maps its performance counters. The sandbox has a directory of its own. */
  private static final Path PERFORMANCE_FILES = Path.of("/tmp/hsperfdata_root");

  private static final HttpClient HTTP =
      HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();

  private final Testbed testbed;
  private final Queue<String> jobSteps = new ConcurrentLinkedQueue<>();

  FrozenFileSystemIT(Testbed testbed) {
    this.testbed = testbed;
  }

  @Test
  @Tag(Tier.SOAK)
  void workContinuesForLongerThanTheTtl() throws Exception {
    freeze(10, Duration.ofSeconds(7));
  }

  @Test
  @Tag(Tier.SOAK)
  void aThousandHoldersKeepTheirRolesFor45Seconds() throws Exception {
    freeze(Integer.getInteger("holders", 1_000), Duration.ofSeconds(45));
  }

  private void freeze(int holders, Duration length) throws Exception {
    FreezableDisk disk = startCoordinators();
    supervise("kept");
    supervise("lost");
    AgentFleet fleet = AgentFleet.start(testbed, holders, holders, TTL);
    await()
        .atMost(TIMEOUT)
        .until(() -> Files.exists(starts("kept")) && Files.exists(starts("lost")));
    Agent successor = join("lost", "successor");
    HeldLock lock = join("kept", "locker").group().locks().tryLock("report").orElseThrow();
    startJob(join("kept", "runner"));

    FaultRepair thaw = disk.freeze();
    try {
      long endNanos = System.nanoTime() + length.toNanos();
      testbed.machine("lost").powerOff();
      collectGarbage();
      assertTheStatusIsDown(); // first, so that it does not prolong the freeze to lease.max-ttl
      await()
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofSeconds(1))
          .until(() -> {
            assertCoordinatorsAreAlive();
            return System.nanoTime() - endNanos >= 0;
          });
      assertThat(successor.group().lease()).as("a grant without a disk").isEmpty();
    } finally {
      thaw.repair();
    }

    long thawedNanos = System.nanoTime();
    await().atMost(TIMEOUT).until(() -> successor.group().lease().isPresent());
    System.out.println("failover took " + Duration.ofNanos(System.nanoTime() - thawedNanos));
    fleet.assertRolesUnchanged("the thaw");
    assertThat(lock.isValid()).as("the lock is held").isTrue();
    assertThat(jobSteps).containsExactly("started");
    assertThat(Files.readAllLines(starts("kept")))
        .singleElement()
        .matches(pid -> ProcessHandle.of(Long.parseLong(pid)).isPresent(), "still running");
    assertCoordinatorsAreAlive();
  }

  private FreezableDisk startCoordinators() throws Exception {
    LocalCluster cluster =
        testbed.prepareCluster(ClusterPlan.of(3).withJvmOptions("-Xlog:gc:tmp/gc-%p.log"));
    Instant until = Instant.now().plus(Duration.ofDays(365));
    Authority ca = Authority.create(testbed.directory().resolve("ca"), until);
    ca.issue("admin", List.of(), until, testbed.directory().resolve("admin"));
    ca.issue("member", List.of(), until, testbed.directory().resolve("member"));
    MutualTls.authenticateAs(testbed, "admin");
    FreezableDisk disk = testbed.closeAfterwards(new FreezableDisk(testbed.directory()));
    for (int i = 0; i < cluster.size(); i++) {
      disk.cover(cluster.dataDirectory(i));
      disk.cover(Files.createFile(cluster.log(i)));
      String name = "coordinator-" + cluster.id(i);
      Path keys = testbed.directory().resolve(name);
      ca.issue(name, List.of(testbed.machine(cluster.id(i)).address()), until, keys);
      cluster.configure(i, OperatorShell.tlsFlags(keys, "require"));
      disk.cover(keys);
    }
    disk.cover(cluster.temporaryDirectory());
    disk.cover(PERFORMANCE_FILES);
    cluster.startAll();
    cluster.awaitServing();
    MutualTls.admit(testbed, "member");
    // An admin cannot be a member. The operator is connected already, and keeps its credentials.
    System.setProperty(Credentials.PROPERTY, testbed.directory().resolve("member").toString());
    disk.uncover(PERFORMANCE_FILES);
    return disk;
  }

  /** Starts {@code baton run} in a new group. The member and its machine have the group's name. */
  private void supervise(String group) {
    testbed.createGroup(group, GroupSpec.newBuilder().setTtlMillis(TTL.toMillis()).build());
    testbed
        .member(group, group)
        .variable(Credentials.VARIABLE, testbed.directory().resolve("member").toString())
        .start(List.of("sh", "-c", "echo $$ >>starts; exec sleep 3600"));
  }

  private Path starts(String machine) {
    return testbed.machine(machine).directory().resolve("starts");
  }

  private Agent join(String group, String member) {
    Agent agent =
        testbed.closeAfterwards(
            Agent.builder()
                .endpoints(String.join(",", testbed.cluster().harnessEndpoints()))
                .group(group)
                .member(member)
                .readiness(Readiness.READY)
                .runtime(testbed.closeAfterwards(new AgentRuntime()))
                .start());
    await().atMost(TIMEOUT).until(() -> new TestGroup(testbed.operator(), group).isReady(member));
    return agent;
  }

  private void startJob(Agent agent) {
    CountDownLatch end = new CountDownLatch(1);
    testbed.closeAfterwards((AutoCloseable) end::countDown);
    agent
        .group()
        .jobs()
        .schedule(
            Job.named("invoices"),
            Schedule.fixedRate(Duration.ofDays(1)),
            run -> {
              jobSteps.add("started");
              try {
                end.await();
              } finally {
                jobSteps.add("ended");
              }
            });
    await().atMost(TIMEOUT).until(() -> !jobSteps.isEmpty());
  }

  private void assertTheStatusIsDown() throws Exception {
    OperatorShell shell =
        OperatorShell.of(testbed.cluster())
            .with("BATON_ENDPOINTS", String.join(",", testbed.cluster().harnessEndpoints()))
            .with(Credentials.VARIABLE, testbed.directory().resolve("admin").toString());
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(shell.run("baton status --check || echo exit code $?"))
                .contains("DOWN", "no failover can happen", "can write", "exit code 11"));
  }

  /** A collection writes to the GC log and to the performance counters, while all threads wait. */
  private void collectGarbage() {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    testbed
        .machine("n1")
        .start("jcmd", List.of(jcmd, Long.toString(testbed.cluster().pid(0)), "GC.run"));
  }

  /** Runs both liveness probes, the gRPC one with a new TLS handshake. */
  private void assertCoordinatorsAreAlive() throws Exception {
    LocalCluster cluster = testbed.cluster();
    for (int i = 0; i < cluster.size(); i++) {
      HttpRequest probe =
          HttpRequest.newBuilder(URI.create("http://" + cluster.httpAddress(i) + "/health"))
              .timeout(PROBE_TIMEOUT)
              .build();
      assertThat(HTTP.send(probe, HttpResponse.BodyHandlers.discarding()).statusCode())
          .isEqualTo(200);
      cluster.channel(i).enterIdle();
      assertThat(
              HealthGrpc.newBlockingStub(cluster.channel(i))
                  .withDeadlineAfter(PROBE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                  .check(HealthCheckRequest.getDefaultInstance())
                  .getStatus())
          .isEqualTo(ServingStatus.SERVING);
    }
  }
}
