package io.baton.jepsen.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.testbed.Member;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.Readiness;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the commands of an operator's week on members with long, cloud-style names, and prints the
 * transcript. No line may be wider than the terminal, which has {@code -Dcolumns} or 100 columns.
 */
@Tag(Tier.SOAK)
@Tag(Area.OPERATIONS)
@WithTestbed
final class TranscriptIT {
  private static final int COLUMNS = Integer.getInteger("columns", 100);
  private static final String DOMAIN = ".eu-central-1.compute.internal";
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final Map<String, SupervisorProcess> members = new HashMap<>();
  private Testbed testbed;

  @BeforeEach
  void startCluster(Testbed given) throws InterruptedException {
    testbed = given;
    testbed.startCluster(3);
  }

  @Test
  void everyOutputFitsTheTerminal() throws Exception {
    createGroups();
    upgradeAKernel();
    loseAProcess();
    loseACoordinator();
    retireAService();
  }

  private void createGroups() throws Exception {
    Files.writeString(
        testbed.directory().resolve("groups.yaml"),
        "[{group: scheduler, ttl: 4s}, {group: payments, mode: sharded, slots: 64, failover: manual}]");
    show(2, "aplly -f groups.yaml");
    show(
        "apply -f groups.yaml --dry-run",
        "apply -f groups.yaml --reason 'first services'",
        "apply -f groups.yaml");
    for (String host : List.of("ip-10-0-12-133", "ip-10-0-9-7", "ip-10-0-31-208")) {
      String id = host + DOMAIN;
      Member member =
          testbed
              .member("scheduler", id)
              .options("--address=" + id + ":8080", "--stop-grace=1s", "--epoch-file=epoch");
      members.put(id, member.start(List.of("sleep", "86400")));
    }
    Await.until(
        "all members to be ready",
        TIMEOUT,
        () ->
            testbed.operator().status().getMembersList().stream()
                    .filter(member -> member.getReadiness() == Readiness.READINESS_READY)
                    .count()
                == 3);
    awaitActiveOtherThan("");
    show("status", "groups", "group describe payments");
  }

  private void upgradeAKernel() throws InterruptedException {
    String member = "scheduler " + awaitActiveOtherThan("");
    show(
        "switchover scheduler --reason 'new kernel'", "drain " + member + " --reason 'new kernel'");
    show("members scheduler", "leases", "undrain " + member);
  }

  private void loseAProcess() throws InterruptedException {
    String active = awaitActiveOtherThan("");
    members.get(active).supervisor().destroyForcibly();
    awaitActiveOtherThan(active);
    show("status --check scheduler", "history scheduler -n 12", "history scheduler --handovers");
    show("explain scheduler", "timeline scheduler --since 2m");
  }

  private void loseACoordinator() throws InterruptedException {
    testbed.cluster().kill9(2);
    show("pause --cluster --for 1h --reason 'network maintenance'", "top", "status");
    show("coordinator list", "resume --cluster");
    testbed.cluster().start(2);
    testbed.cluster().awaitServing();
  }

  private void retireAService() throws InterruptedException {
    String job = "scheduler nightly-invoice-export";
    testbed
        .shell()
        .run(
            "baton once %s --every 24h --max-lateness 24h --member cron-1%s -- false || true"
                .formatted(job, DOMAIN));
    show("jobs --problems", "jobs delete " + job + " --yes --reason retired");
    show(6, "group describe schedular");
    show(
        "group set payments --ttl 8s",
        "group delete payments --yes --reason 'moved to another cluster'");
    show("help switchover");
  }

  private String awaitActiveOtherThan(String member) throws InterruptedException {
    return Await.value(
        "an active member",
        TIMEOUT,
        () ->
            testbed.admin().groups().get("scheduler").getLeasesList().stream()
                .filter(lease -> lease.getStarted() && !lease.getMember().equals(member))
                .map(lease -> lease.getMember())
                .findFirst());
  }

  private void show(String... commands) throws InterruptedException {
    for (String command : commands) {
      show(0, command);
    }
  }

  private void show(int exitCode, String command) throws InterruptedException {
    String output =
        testbed
            .shell()
            .with("BATON_COLUMNS", String.valueOf(COLUMNS))
            .run("baton " + command + " </dev/null && echo '[0]' || echo \"[$?]\"");
    System.out.println("$ baton " + command + "\n" + output);
    assertThat(output).as(command).endsWith("[" + exitCode + "]\n");
    assertThat(output.lines()).as(command).allMatch(line -> line.length() <= COLUMNS);
  }
}
