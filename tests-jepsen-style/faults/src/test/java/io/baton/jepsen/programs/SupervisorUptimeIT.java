package io.baton.jepsen.programs;

import static io.baton.jepsen.programs.ProgramTestBase.IDLE;
import static io.baton.jepsen.programs.ProgramTestBase.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.machine.ProcessSuspension;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.testbed.Member;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Replication;
import io.baton.testing.Area;
import io.baton.testing.Checkout;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * The modes of {@code baton run} begin to stop their programs at different times before a lease
 * ends. An extension must arrive before all of them. On an idle machine, try {@code -Dttl=1000}.
 */
@Tag(Tier.SOAK)
@Tag(Area.PROGRAMS)
@Requires({Need.ROOT, Need.NAMESPACES, Need.C_COMPILER, Need.CURL, Need.PYTHON})
@Isolated
@WithTestbed
final class SupervisorUptimeIT {
  private static final long TTL_MILLIS = Long.getLong("ttl", 5_000);
  private static final long FLOATING_IP_TTL_MILLIS = 5_000;
  private static final List<String> GROUPS = List.of("ip", "cold", "warm", "api", "recipe");
  private static final Duration FAULT = Duration.ofSeconds(10);
  private static final Duration CALM = Duration.ofSeconds(6);

  private final Testbed testbed;
  private final Machine host;

  SupervisorUptimeIT(Testbed testbed) {
    this.testbed = testbed;
    this.host = testbed.machine("host");
  }

  @Test
  void noProgramNoticesStalledDisksAFrozenLeaderOrARaisedTtl() throws Exception {
    LocalCluster cluster = testbed.prepareCluster(ClusterPlan.of(3), Machine::withShim);
    cluster.startAll();
    cluster.awaitServing();
    startPrograms();
    List<String> started = observe();

    List<FaultRepair> stalls =
        Stream.of(0, 1, 2).map(i -> testbed.machine(cluster.id(i)).stallDisk()).toList();
    assertUnchanged(started, FAULT, "while the disks are stalled");
    stalls.forEach(FaultRepair::repair);
    assertUnchanged(started, CALM, "after the stall");

    ProcessSuspension frozen = cluster.freeze(cluster.awaitLeader(Duration.ofMinutes(2)));
    assertUnchanged(started, FAULT, "while the leader is frozen");
    frozen.release();
    assertUnchanged(started, CALM, "after the leader has thawed");

    for (String group : GROUPS) {
      testbed.shell().run("baton group set " + group + " --ttl 1m --timeout 1m");
    }
    assertUnchanged(started, CALM, "after the TTL was raised");
  }

  private void startPrograms() throws InterruptedException {
    host.run("touch seen");
    member("ip", spec().setTtlMillis(FLOATING_IP_TTL_MILLIS))
        .options("--ip=10.77.200.1/32", "--dev=eth0")
        .startActive(
            List.of(
                "sh",
                "-c",
                "echo ip >>seen; ip monitor address | grep --line-buffered Deleted >>seen"));
    member("cold", spec()).startActive(List.of("sh", "-c", "echo cold >>seen; exec sleep 600"));
    member("warm", spec())
        .options(ProgramTestBase.warm("echo promoted >>seen", "echo demoted >>seen"))
        .startActive(IDLE);
    String hold = "exec curl -sN --unix-socket $BATON_SOCKET -X POST http://baton/v1/active >>seen";
    member("api", spec()).options("--api").startActive(List.of("sh", "-c", hold));
    Path example = Checkout.root().resolve("examples/recipe");
    member("recipe", spec().setReplication(Replication.REPLICATION_ASYNCHRONOUS))
        .variable("PYTHONDONTWRITEBYTECODE", "1")
        .options("--recipe=" + example + "/recipe.py", "--address=127.0.0.1:9001")
        .startActive(List.of(example + "/journal.py", "data", "9001"));
    await("all programs work")
        .untilAsserted(
            () -> assertThat(observe().get(0)).contains("ip", "cold", "promoted", "granted"));
  }

  private static GroupSpec.Builder spec() {
    return GroupSpec.newBuilder().setTtlMillis(TTL_MILLIS);
  }

  private Member member(String group, GroupSpec.Builder spec) {
    testbed.createGroup(group, spec.build());
    return testbed.member(group, "m").on(host);
  }

  /** Returns what the programs have recorded, followed by their supervisors' changes of role. */
  private List<String> observe() throws IOException {
    List<String> seen =
        new ArrayList<>(List.of(Files.readString(host.directory().resolve("seen"))));
    for (String group : GROUPS) {
      host.readLog(group + ".m")
          .lines()
          .filter(line -> line.contains("passive:"))
          .forEach(line -> seen.add(group + " " + line));
    }
    return seen;
  }

  private void assertUnchanged(List<String> started, Duration length, String when) {
    await(when)
        .during(length)
        .failFast(() -> assertThat(observe()).as(when).isEqualTo(started))
        .until(() -> true);
  }
}
