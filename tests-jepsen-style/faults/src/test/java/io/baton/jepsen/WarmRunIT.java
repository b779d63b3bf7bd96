package io.baton.jepsen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code baton run --warm} with a command that does not report its role. */
@Tag(Tier.SOAK)
@Tag(Area.OPERATIONS)
@Timeout(400)
@WithTestbed
final class WarmRunIT {
  private static final ClusterPlan PLAN =
      ClusterPlan.of(1).withJvmOptions("-Xmx256m", "-Xshare:auto");
  private static final String WARM =
      "--warm --on-active 'touch $BATON_MEMBER.active' --on-passive 'rm $BATON_MEMBER.active'";
  private static final String SERVICE = " -- sh -c 'echo $$ >$BATON_MEMBER.pid; exec sleep 600'";

  private static Testbed testbed;
  private static LocalCluster cluster;

  private final List<ChildProcess> members = new ArrayList<>();
  @TempDir Path directory;

  @BeforeAll
  static void startCoordinator(Testbed given) throws InterruptedException {
    testbed = given;
    cluster = testbed.startCluster(PLAN);
  }

  @AfterEach
  void stopMembers() {
    members.stream().filter(ChildProcess::isAlive).forEach(ChildProcess::kill9);
  }

  @Test
  void aMemberWhoseOnPassiveFailsIsPromotedBeforeItsStartTimeout() throws Exception {
    TestGroup group = create("early");

    start("early", "a", WARM + SERVICE);

    until(() -> group.actives().contains("a"));
    assertThat(directory.resolve("a.active")).exists();
    assertThat(text("a.log")).doesNotContain("keeps failing");
  }

  @Test
  void aStandbyWithItsCommandStoppedIsAWarningUntilItIsPromoted() throws Exception {
    TestGroup group = create("stopped");
    start("stopped", "a", SERVICE);
    until(() -> group.actives().contains("a"));

    start("stopped", "b", "--start-timeout 3s " + WARM + SERVICE);

    until(() -> group.isReady("b"));
    assertThat(isRunning("b")).as("a ready standby runs a command of unknown role").isFalse();
    assertThat(baton("status --check stopped"))
        .contains("WARNING", "b of stopped", "--starts-passive")
        .endsWith("exit 10\n");
    assertThat(baton("switchover stopped")).endsWith("exit 0\n");
    until(() -> baton("status --check stopped").endsWith("exit 0\n"));
  }

  @Test
  void aCommandThatStartsPassiveStaysWarm() throws Exception {
    TestGroup group = create("warm");
    start("warm", "a", SERVICE);
    until(() -> group.actives().contains("a"));

    start("warm", "b", "--starts-passive " + WARM + SERVICE);

    until(() -> group.isReady("b") && isRunning("b"));
    String pid = text("b.pid");
    assertThat(baton("status --check warm")).endsWith("exit 0\n");
    assertThat(baton("switchover warm")).endsWith("exit 0\n");
    assertThat(directory.resolve("b.active")).exists();
    assertThat(text("b.pid")).isEqualTo(pid);
  }

  private static TestGroup create(String name) {
    return testbed.createGroup(
        name, GroupSpec.newBuilder().setTtlMillis(15_000).setDemoteMillis(600_000).build());
  }

  private void start(String group, String id, String arguments) {
    String line =
        "exec env --default-signal \"$0\" run %s --member %s -e %s %s"
            .formatted(group, id, cluster.apiAddress(0), arguments);
    ChildProcess member =
        ChildProcess.start(
            id,
            new ProcessBuilder("sh", "-c", line, PLAN.home() + "/bin/baton")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(id + ".log").toFile()));
    members.add(member);
  }

  private static String baton(String line) throws InterruptedException {
    return OperatorShell.of(cluster).run("set +e; baton " + line + " --timeout 1m; echo exit $?");
  }

  private boolean isRunning(String id) throws IOException {
    String pid = text(id + ".pid");
    return !pid.isEmpty() && ProcessHandle.of(Long.parseLong(pid)).isPresent();
  }

  private String text(String name) throws IOException {
    Path file = directory.resolve(name);
    return Files.exists(file) ? Files.readString(file).strip() : "";
  }

  private void until(Callable<Boolean> condition) {
    await()
        .pollInSameThread()
        .failFast("a member has exited", () -> !members.stream().allMatch(ChildProcess::isAlive))
        .atMost(Duration.ofMinutes(2))
        .until(condition);
  }
}
