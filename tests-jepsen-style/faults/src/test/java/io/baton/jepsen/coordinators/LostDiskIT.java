package io.baton.jepsen.coordinators;

import static io.baton.jepsen.coordinators.Coordinators.TIMEOUT;
import static io.baton.jepsen.coordinators.Coordinators.assertSameStateWith;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.TemporaryDirectories;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Wipes the disks of coordinators, and brings old disks back. An empty or replaced directory must
 * never complete a majority, a coordinator that has rejoined must count as a voter, and no
 * acknowledged command may be lost.
 */
@Tag(Area.COORDINATORS)
@WithTestbed
@SuppressWarnings("JUnitMethodInvoked") // The longer cases continue the first one.
final class LostDiskIT {
  /** Covers many election timeouts, and several of the leader's polls for empty directories. */
  private static final Duration OBSERVATION = Duration.ofSeconds(7);

  private final Testbed testbed;
  private final LocalCluster cluster;
  private final OperatorShell shell;
  private final Map<String, Long> acknowledged = new TreeMap<>();

  LostDiskIT(Testbed testbed) throws InterruptedException {
    this.testbed = testbed;
    cluster = testbed.startCluster(3);
    shell = testbed.shell();
  }

  @Test
  @Tag(Tier.SOAK)
  void anEmptyDiskCompletesNoMajorityUntilItHasRejoined() throws Exception {
    cluster.kill9(1);
    createGroups("unknown-to-n2");
    Coordinators.killAll(cluster);
    shell.run("mv n1 n1-old");
    cluster.start(1);
    startEmpty(0, true);
    assertNoService("n1 is empty, n3 is down, and n2 lacks acknowledged commands");

    cluster.kill9(0);
    cluster.start(2);
    startEmpty(0, false);
    createGroups("without-n1");
    assertNever(
        "n1 rejoined without a command",
        () -> cluster.localStatus(0).filter(one -> !one.getLeaderId().isEmpty()).isPresent());

    shell.run("baton coordinator rejoin n1 --timeout 2m");
    assertSameStateWith(testbed, acknowledged);
    cluster.kill9(2);
    createGroups("with-new-n1");
  }

  @Test
  @Tag(Tier.SOAK)
  void aReplacedDiskCompletesNoMajorityAndItsCoordinatorExits() throws Exception {
    // This leaves n3 down and without the last commands, so its election would lose them.
    anEmptyDiskCompletesNoMajorityUntilItHasRejoined();
    Coordinators.killAll(cluster);
    shell.run("mv n1 n1-new; mv n1-old n1");
    cluster.start(0);
    cluster.start(2);
    await().atMost(TIMEOUT).until(() -> cluster.localStatus(2).isPresent());
    assertNoService("n1 has its old disk, n2 is down, and n3 lacks acknowledged commands");

    cluster.start(1);
    await().atMost(TIMEOUT).until(() -> !cluster.isRunning(0));
    assertThat(cluster.status(0).orElseThrow()).isNotZero();
    assertThat(cluster.log(0)).content().contains("has been replaced");

    shell.run("rm -r n1; mv n1-new n1");
    cluster.start(0);
    assertSameStateWith(testbed, acknowledged);
  }

  @Test
  @Tag(Tier.SOAK)
  void aWipedLeaderRejoinsAutomatically() throws Exception {
    prepareLeaderN1();
    wipe(0);
    cluster.configure(0, List.of("--node.auto-rejoin=true"));
    cluster.start(0);

    awaitRejoinWhileWriting(0);
  }

  /** A busy leader must give up on a learner that is gone, or no later disk could rejoin. */
  @Test
  @Tag(Tier.SOAK)
  void aCoordinatorThatIsWipedDuringItsRejoinRejoinsAgain() throws Exception {
    prepareLeaderN1();
    wipe(1);
    startEmpty(1, true);
    Await.until("n2 to be admitted", TIMEOUT, () -> marker(1).contains("phase=MEMBER"));
    wipe(1);
    cluster.start(1);

    awaitRejoinWhileWriting(1);
  }

  @Test
  @Tag(Tier.SOAK)
  void twoLostDisksNeedARecoveryDespiteAutoRejoin() throws Exception {
    prepareLeaderN1();
    assertSameStateWith(testbed, acknowledged);
    wipe(1);
    wipe(2);
    startEmpty(1, true);
    startEmpty(2, true);
    assertNoService("n2 and n3 are empty");
    assertThatThrownBy(() -> shell.run("baton coordinator rejoin n2 --timeout 5s"))
        .hasMessageContaining("failed");

    Coordinators.killAll(cluster);
    OperatorShell.at(cluster, 0).run("baton recover --config baton.yaml --yes");
    Coordinators.restore(cluster, "recovered.backup", 1, 2);
    cluster.startAll();
    cluster.awaitServing();
    createGroups("recovered");
    assertSameStateWith(testbed, acknowledged);
  }

  private void prepareLeaderN1() {
    createGroups("before");
    Coordinators.makeLeader(testbed, "n1");
  }

  private void wipe(int index) {
    cluster.kill9(index);
    TemporaryDirectories.delete(cluster.dataDirectory(index));
  }

  /** Starts a coordinator without data, and waits until it reports that it has to rejoin. */
  private void startEmpty(int index, boolean autoRejoin) throws InterruptedException {
    long reports = cluster.countInLog(index, "lost its disk");
    cluster.configure(index, List.of("--node.auto-rejoin=" + autoRejoin));
    cluster.start(index);
    Await.until(
        "the report of the lost disk",
        TIMEOUT,
        () -> cluster.countInLog(index, "lost its disk") > reports);
  }

  private void awaitRejoinWhileWriting(int index) throws InterruptedException {
    Await.value(
        cluster.id(index) + " to rejoin by itself",
        TIMEOUT,
        Duration.ofMillis(100),
        () -> {
          createGroup("during-rejoin");
          return testbed.admin().events(0).stream()
              .filter(event -> event.getType().equals("COORDINATOR_REGISTERED"))
              .filter(event -> marker(index).contains(event.getDetailsOrThrow("directory")))
              .findAny();
        });
    assertSameStateWith(testbed, acknowledged);
  }

  private String marker(int index) {
    Path file = cluster.dataDirectory(index).resolve("baton.marker");
    return Files.exists(file) ? contentOf(file.toFile()) : "";
  }

  private void assertNoService(String situation) {
    assertNever(
        "the cluster served a request although " + situation,
        () -> IntStream.range(0, 3).anyMatch(cluster::confirmsLeadership));
  }

  private static void assertNever(String violation, BooleanSupplier condition) {
    await()
        .atMost(TIMEOUT)
        .during(OBSERVATION)
        .failFast(violation, condition::getAsBoolean)
        .until(() -> true);
  }

  private void createGroups(String prefix) {
    IntStream.range(0, 50).forEach(i -> createGroup(prefix));
  }

  private void createGroup(String prefix) {
    String group = prefix + "-" + acknowledged.size();
    acknowledged.put(group, testbed.admin().create(group, 5_000));
  }
}
