package io.baton.jepsen.coordinators;

import static io.baton.jepsen.coordinators.Coordinators.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Member;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.Check;
import io.baton.proto.v1.CheckList;
import io.baton.proto.v1.CommandCheck;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.WaitingFailover;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import io.baton.tls.Credentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Checks guarantee 9 where extensions or their barrier could break it: while the log commits, a
 * holder that is dead, unhealthy or revoked is replaced within two TTLs. The cluster has mTLS and
 * access control, and n1 leads. The holder a and the standby b append to one file while they work.
 */
@Timeout(900)
@Tag(Tier.SOAK)
@Tag(Area.COORDINATORS)
@Requires(Need.NAMESPACES)
@WithTestbed
final class FailoverOnTimeIT {
  private static final Duration TTL = Duration.ofSeconds(4);

  /** For a slow machine. A failover that extensions hold back would take {@code lease.max-ttl}. */
  private static final Duration MARGIN = Duration.ofSeconds(15);

  private final Testbed testbed;
  private final SecuredService service;
  private final LocalCluster cluster;
  private final Path work;

  FailoverOnTimeIT(Testbed testbed) throws Exception {
    this.testbed = testbed;
    service =
        new SecuredService(
            testbed,
            ClusterPlan.of(3).withFlags("--timing.election-timeout=2s..4s", "--lease.max-ttl=5m"));
    cluster = service.cluster;
    work = Files.createFile(testbed.directory().resolve("work"));
    for (String member : List.of("a", "b")) {
      service.tokenDirectory(member + "-keys");
      service.baton(
          "access grant %1$s agent --groups jobs --token %1$s-keys/token".formatted(member));
    }
    Check.Builder check =
        Check.newBuilder()
            .setName("fit")
            .setCommand(CommandCheck.newBuilder().addAllArgv(List.of("test", "!", "-e", "unfit")))
            .setIntervalMillis(300)
            .setTimeoutMillis(30_000)
            .setFall(1);
    testbed.createGroup(
        "jobs",
        GroupSpec.newBuilder()
            .setTtlMillis(TTL.toMillis())
            .setChecks(CheckList.newBuilder().addChecks(check))
            .build());
    Coordinators.makeLeader(testbed, "n1");
  }

  @Test
  void anUnhealthyHolderThatCannotReportIsReplacedAndTheWaitIsVisible() throws Exception {
    keepTheHolderOnExtensions();

    String problem = "the failover of jobs from a .*: refused by n3, no response from n2";
    awaitOutput("baton status -e " + cluster.apiAddress(0), problem);
    awaitOutput("baton explain jobs -e " + cluster.apiAddress(0), problem);
    awaitOutput("baton explain jobs -o json -e " + cluster.apiAddress(0), "(?s)refusing.{1,20}n3");
    awaitOutput("cat " + cluster.log(0), "WARN.*group=jobs member=a .*refusing=.n3. silent=.n2.");
    String metrics =
        "curl -fsS --noproxy '*' --cacert admin/ca.crt --cert admin/tls.crt --key admin/tls.key"
            + " https://%s/metrics".formatted(cluster.httpAddress(0));
    awaitOutput(metrics, "baton_failovers_waiting\\{peer=\"n2\",vote=\"silent\"} 1");
    awaitOutput(metrics, "baton_failovers_waiting\\{peer=\"n3\",vote=\"refused\"} 1");
    assertThat(workers()).containsExactly("a");

    testbed.machine("a").write("unfit", "");

    assertReplacedInTime();
    assertThat(testbed.operator().status().getWaitingFailoversList()).isEmpty();
  }

  @Test
  void aDeadHolderIsReplacedIfTheLeaderReachesOnlyTheRaftPortOfItsLastFollower() throws Exception {
    startMembers(member("a"));
    cluster.kill9(2);
    String apiPort = cluster.apiAddress(1).replaceFirst(".*:", "");
    testbed
        .machine("n2")
        .drop("INPUT -p tcp -s %s --dport %s".formatted(testbed.machine("n1").address(), apiPort));

    testbed.machine("a").powerOff();

    assertReplacedInTime();
  }

  @Test
  void aFollowerWithOldAccountsExtendsAHolderAfterARotationButNotAfterARevocation()
      throws Exception {
    keepTheHolderOnExtensions();

    service.baton("access token a --out next-token -e " + cluster.apiAddress(0));
    awaitWaitingFor(waitedMillis() + 2 * TTL.toMillis());

    service.baton("access revoke a -e " + cluster.apiAddress(0));

    assertReplacedInTime();
  }

  /** Lets the holder reach only n2, and cuts n2 off from the leader. */
  private void keepTheHolderOnExtensions() throws Exception {
    Machine leader = testbed.machine("n1");
    testbed.machine("a").partitionFrom(List.of(leader, testbed.machine("n3")));
    startMembers(member("a").variable("BATON_ENDPOINTS", cluster.apiAddress(1)));
    testbed.machine("n2").partitionFrom(List.of(leader));
    awaitWaitingFor(1);
  }

  private Member member(String id) {
    return testbed
        .member("jobs", id)
        .options("--spec-commands")
        .variable(Credentials.VARIABLE, testbed.directory().resolve(id + "-keys").toString());
  }

  private void startMembers(Member holder) throws Exception {
    holder.startActive(command("a"));
    member("b").startReady(command("b"));
    await().atMost(TIMEOUT).until(() -> workers().contains("a"));
  }

  private List<String> command(String id) {
    return List.of("sh", "-c", "while :; do echo %s $$ >>%s; sleep 0.2; done".formatted(id, work));
  }

  /** Returns the member of each uninterrupted stretch of one process's work. */
  private List<String> workers() throws IOException {
    List<String> lines = Files.readAllLines(work);
    return IntStream.range(0, lines.size())
        .filter(i -> i == 0 || !lines.get(i).equals(lines.get(i - 1)))
        .mapToObj(i -> lines.get(i).substring(0, 1))
        .toList();
  }

  private long waitedMillis() {
    return cluster.localStatus(0).stream()
        .flatMap(status -> status.getWaitingFailoversList().stream())
        .mapToLong(WaitingFailover::getWaitedMillis)
        .sum();
  }

  private void awaitWaitingFor(long millis) {
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(300))
        .failFast("the healthy holder was stopped", () -> workers().size() > 1)
        .until(() -> waitedMillis() >= millis);
  }

  /** Retries, because a starved voter is silent for a moment. */
  private void awaitOutput(String line, String pattern) {
    await()
        .atMost(Duration.ofMinutes(1))
        .pollInterval(Duration.ofMillis(300))
        .untilAsserted(() ->
            assertThat(testbed.shell().with(Credentials.VARIABLE, "admin").run(line))
                .containsPattern(pattern));
  }

  private void assertReplacedInTime() throws IOException {
    long startNanos = System.nanoTime();
    await("the standby's work")
        .atMost(TTL.multipliedBy(2).plus(MARGIN))
        .until(() -> workers().contains("b"));
    System.out.println("the failover took " + Duration.ofNanos(System.nanoTime() - startNanos));
    int lines = Files.readAllLines(work).size();
    await().atMost(TIMEOUT).until(() -> Files.readAllLines(work).size() > lines + 3);
    assertThat(workers()).containsExactly("a", "b");
  }
}
