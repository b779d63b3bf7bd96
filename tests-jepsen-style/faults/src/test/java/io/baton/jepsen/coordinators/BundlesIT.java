package io.baton.jepsen.coordinators;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.FreePorts;
import io.baton.testing.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs coordinators from their bundles, without root and systemd, and uses the subcommands that
 * need a running cluster.
 */
@Tag(Area.COORDINATORS)
@WithTestbed
final class BundlesIT {
  private static final String PATIENT = " --timeout 2m";

  private final Path home = ClusterPlan.of(1).home();
  private Testbed testbed;
  private OperatorShell admin;

  @BeforeEach
  void startNewCluster(Testbed testbed) throws Exception {
    this.testbed = testbed;
    admin = new OperatorShell(home, testbed.directory(), Map.of("BATON_CREDENTIALS", "admin"));
    admin.run("baton bundle cluster 127.0.0.1:" + FreePorts.consecutive(3));
    start("n1");
    admin.run("baton cluster bootstrap" + PATIENT);
  }

  @Test
  @Tag(Tier.SOAK)
  void aNewClusterEnforcesAccessControlAndARestartUndoesNoChange() throws Exception {
    admin.run("baton certs issue nobody");
    assertThat(refusal(8, "BATON_CREDENTIALS=nobody baton group create early" + PATIENT))
        .contains("nobody has no role");

    admin.run("baton access disable%1$s; baton access revoke admin%1$s".formatted(PATIENT));
    testbed.machine("n1").killAll();
    start("n1");

    assertThat(admin.run("BATON_CREDENTIALS=nobody baton access list -o json" + PATIENT))
        .doesNotContain("admin", "\"enforced\": true");
  }

  @Test
  @Tag(Tier.SOAK)
  void aServicesBundleChangesNoExistingGroupOrAccount() throws Exception {
    String create = "baton bundle service jobs --ttl 30s" + PATIENT;
    assertThat(admin.run(create)).contains("Created the group", "Created the account");
    assertThat(admin.run(create)).doesNotContain("Created");
    assertThat(refusal(5, create.replace("30s", "20s"))).contains("exists with other settings");
    assertThat(refusal(5, "baton bundle service admin" + PATIENT)).contains("other permissions");
    assertThat(refusal(2, "baton bundle service coordinator-x")).contains("a coordinator's");
    assertThat(refusal(5, "baton certs init --ca other; " + create + " --ca other"))
        .contains("other is not the CA");

    admin.run("baton install jobs.bundle --to jobs" + PATIENT);

    assertThat(
            admin.run("BATON_CREDENTIALS=jobs baton lock jobs a%s -- echo held".formatted(PATIENT)))
        .contains("held");
    assertThat(refusal(8, "BATON_CREDENTIALS=jobs baton group create more" + PATIENT))
        .contains("has the role agent");
  }

  @Test
  @Tag(Tier.SOAK)
  void aBundleWithARevokedTokenDoesNotReplaceTheInstalledOne() throws Exception {
    String issue = "baton bundle service mail --token --keep-old 0s" + PATIENT;
    admin.run(issue + "; cp mail.bundle stale.bundle; " + issue + "; baton certs renew");
    admin.run("baton install mail.bundle --to mail" + PATIENT);
    String token = Files.readString(testbed.directory().resolve("mail/token"));

    assertThat(refusal(8, "baton install stale.bundle --to mail" + PATIENT)).contains("revoked");

    assertThat(testbed.directory().resolve("mail/token")).hasContent(token);
  }

  @Test
  @Tag(Tier.SOAK)
  void aCoordinatorIsReplacedWithThePrintedCommand() throws Exception {
    String address = "127.0.0.1:" + FreePorts.consecutive(3);
    String steps = admin.run("baton bundle coordinator n4=" + address + " --replaces n1" + PATIENT);
    start("n4");
    Await.until(
        "n4 to wait for its addition",
        Duration.ofMinutes(2),
        () -> testbed.machine("n4").readLog("server").contains("baton coordinator add"));

    admin.run(steps.replaceFirst("(?s).*(baton coordinator replace [^\n]*).*", "$1") + PATIENT);

    assertThat(admin.run("baton certs renew")).contains("coordinator-n4").doesNotContain("-n1");
    assertThat(testbed.directory().resolve("admin/endpoints")).hasContent(address);
    assertThat(admin.run("baton coordinator list" + PATIENT)).contains("n4").doesNotContain("n1");
  }

  @Test
  @Tag(Tier.SOAK)
  void growingFromOneCoordinatorToThreeStopsNoService() throws Exception {
    admin.run("baton bundle service jobs --ttl 10s" + PATIENT);
    admin.run("baton install jobs.bundle --to jobs" + PATIENT);
    startMember("a");
    awaitWork(1);

    for (String id : List.of("n2", "n3")) {
      String address = id + "=127.0.0.1:" + FreePorts.consecutive(3);
      String steps = admin.run("baton bundle coordinator " + address + PATIENT);
      start(id);
      Await.until(
          id + " to wait for its addition",
          Duration.ofMinutes(2),
          () -> testbed.machine(id).readLog("server").contains("baton coordinator add"));
      admin.run(steps.replaceFirst("(?s).*(baton coordinator add [^\n]*).*", "$1") + PATIENT);
    }
    admin.run("baton certs renew; baton install jobs.bundle --to jobs" + PATIENT);
    testbed.machine("n1").killAll();

    assertOneProcessWorksForMoreThanTheTtl();
  }

  @Test
  @Tag(Tier.SOAK)
  void oneOptionKeepsAServiceWorkingWithoutItsOnlyCoordinator() throws Exception {
    String bundle = "baton bundle service jobs --survive-outages" + PATIENT;
    admin.run("baton group create jobs --ttl 10s" + PATIENT);
    assertThat(refusal(2, bundle)).contains("needs --host");
    assertThat(refusal(2, bundle + " --token")).contains("needs a certificate");
    assertThat(admin.run(bundle + " --host 127.0.0.1")).contains("Set hold-if-peers-agree");
    admin.run(
        "baton bundle service jobs%1$s; baton install jobs.bundle --to jobs%1$s"
            .formatted(PATIENT));
    assertThat(testbed.directory().resolve("jobs.bundle")).content().contains("survive-outages");
    for (String id : List.of("a", "b")) {
      startMember(id, "--survive-outages", "--peers=0.0.0.0:" + FreePorts.one());
    }
    String acknowledged = "acknowledged its peer list for hold-if-peers-agree ([ab])";
    admin.run(
        "until baton history jobs%s | grep -q '%s'; do sleep 0.2; done"
            .formatted(PATIENT, acknowledged));
    awaitWork(1);

    testbed.machine("n1").killAll();

    assertOneProcessWorksForMoreThanTheTtl();
  }

  @Test
  @Tag(Tier.SOAK)
  void aGroupWithMembersKeepsItsPolicyAndBothSidesReportThat() throws Exception {
    admin.run("baton bundle service jobs --host 127.0.0.1" + PATIENT);
    admin.run("baton install jobs.bundle --to jobs" + PATIENT);
    startMember("a", "--survive-outages", "--peers=0.0.0.0:" + FreePorts.one());
    String remedy = "baton group set jobs --on-coordinator-loss hold-if-peers-agree";

    Await.until(
        "the member's warning",
        Duration.ofMinutes(1),
        () -> testbed.machine("a").readLog("run").contains(remedy));

    assertThat(admin.run("baton bundle service jobs --survive-outages" + PATIENT)).contains(remedy);
  }

  /** Starts a member whose program appends its process id to a file ten times per second. */
  private void startMember(String id, String... options) {
    Path directory = testbed.directory();
    List<String> command =
        new ArrayList<>(
            List.of(
                "env",
                "BATON_CREDENTIALS=" + directory.resolve("jobs"),
                "XDG_STATE_HOME=" + directory.resolve("state"),
                home.resolve("bin/baton").toString(),
                "run",
                "jobs",
                "--member=" + id));
    command.addAll(List.of(options));
    String program =
        "while :; do echo $$ >>%s; sleep 0.1; done".formatted(directory.resolve("work"));
    command.addAll(List.of("--", "sh", "-c", program));
    testbed.machine(id).start("run", command);
  }

  private void assertOneProcessWorksForMoreThanTheTtl() throws InterruptedException {
    awaitWork(work().size() + 150);
    assertThat(work().stream().distinct()).as("the processes that have worked").hasSize(1);
  }

  private void awaitWork(int lines) throws InterruptedException {
    Await.until(lines + " lines of work", Duration.ofMinutes(1), () -> work().size() >= lines);
  }

  private List<String> work() {
    Path file = testbed.directory().resolve("work");
    try {
      return Files.exists(file) ? Files.readAllLines(file) : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String refusal(int exitCode, String line) throws InterruptedException {
    return admin.run("code=0; " + line + " || code=$?; test $code = " + exitCode);
  }

  /** Starts a coordinator from its bundle, with paths in the test's directory. */
  private void start(String id) throws IOException {
    Path files = Files.createDirectories(testbed.directory().resolve(id + "-files"));
    String bundle = Files.readString(testbed.directory().resolve("coordinator-" + id + ".bundle"));
    for (var file :
        JsonParser.parseString(bundle).getAsJsonObject().getAsJsonObject("files").entrySet()) {
      Files.writeString(files.resolve(file.getKey()), file.getValue().getAsString());
    }
    List<String> command =
        new ArrayList<>(
            List.of(
                home.resolve("bin/baton").toString(),
                "server",
                "--config=" + files.resolve("baton.yaml"),
                "--node.data-dir=" + files.resolve("data"),
                "--backup.dir=" + files.resolve("backups")));
    command.addAll(OperatorShell.tlsFlags(files, "require"));
    testbed.machine(id).start("server", command);
  }
}
