package io.baton.jepsen.programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Planned moves to a standby that has no health check, and whose command fails at every start. */
@Tag(Tier.SOAK)
@Tag(Area.PROGRAMS)
@WithTestbed
final class BrokenSuccessorIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @Test
  void aPlannedMoveSucceedsOnlyIfTheSuccessorWorks(Testbed testbed) throws Exception {
    testbed.startCluster(1);
    testbed.shell().run("baton group create web --ttl 30s --timeout 2m");
    TestGroup web = new TestGroup(testbed.operator(), "web");
    Path starts = testbed.machine("a").directory().resolve("starts");
    testbed
        .member("web", "a")
        .options("--host=host-a")
        .startActive(List.of("sh", "-c", "echo >> starts; exec sleep 600"));
    testbed
        .member("web", "b")
        .options("--host=host-b", "--restarts=20")
        .variable("BATON_SETTLE_TIME", "")
        .startReady(List.of("sh", "missing.sh"));

    String switchover = baton(testbed, "switchover web");
    await().atMost(TIMEOUT).until(() -> Files.readAllLines(starts).size() == 2 && web.isReady("b"));
    String dryRun = baton(testbed, "drain --host host-a --dry-run");
    String drain = baton(testbed, "drain --host host-a");

    assertSoftly(softly -> {
      softly.assertThat(switchover).contains("b failed to start").endsWith("exit 1\n");
      softly.assertThat(dryRun).contains("b cannot start");
      softly.assertThat(drain).contains("b cannot start", "--force").endsWith("exit 1\n");
      softly.assertThat(web.actives()).containsExactly("a");
    });
    assertThat(Files.readAllLines(starts)).as("the drain has not interrupted a").hasSize(2);
    assertThat(baton(testbed, "members web")).contains("cannot start");

    assertThat(baton(testbed, "drain --host host-a --force"))
        .contains("returned to a", "b failed to start")
        .endsWith("exit 1\n");
    await().atMost(TIMEOUT).until(() -> Files.readAllLines(starts).size() == 3);

    testbed.machine("b").write("missing.sh", "sleep 3; exit 1\n");
    assertThat(baton(testbed, "drain --host host-a --force"))
        .as("a failure within the default settle time")
        .contains("returned to a")
        .endsWith("exit 1\n");
    await().atMost(TIMEOUT).until(() -> Files.readAllLines(starts).size() == 4 && web.isReady("b"));

    testbed.machine("b").write("missing.sh", "exec sleep 600\n");
    assertThat(baton(testbed, "drain --host host-a --force")).endsWith("exit 0\n");
    assertThat(web.actives()).containsExactly("b");
  }

  /** Returns the command's output, followed by a line with its exit code. */
  private static String baton(Testbed testbed, String arguments) throws InterruptedException {
    String output =
        testbed.shell().run("set +e; baton " + arguments + " --timeout 2m; echo exit $?");
    System.out.println("$ baton " + arguments + "\n" + output);
    return output;
  }
}
