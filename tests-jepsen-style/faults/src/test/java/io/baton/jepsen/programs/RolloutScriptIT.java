package io.baton.jepsen.programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.Manual;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the deployment script of docs/operations/rollouts.md with good and broken releases. */
@Tag(Tier.SOAK)
@Tag(Area.PROGRAMS)
@WithTestbed
final class RolloutScriptIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** Replaces ssh with a function that asks the test to restart the member, and waits for that. */
  private static final String SSH =
      """
      ssh() { printf %s "$1" > request; mv request restart; while [ -e restart ]; do sleep 0.1; done; }
      """;

  private final Map<String, SupervisorProcess> members = new HashMap<>();
  private final Set<String> brokenReleases = new HashSet<>(Set.of("broken"));

  private record Deployment(String output, List<String> restarted) {}

  @Test
  void aBadReleaseStopsAtOneStandbyAndAGoodOneCostsOneHandover(Testbed testbed) throws Exception {
    testbed.startCluster(1);
    testbed.shell().run("baton group create web --ttl 30s --timeout 2m");
    TestGroup web = new TestGroup(testbed.operator(), "web");
    restart(testbed, "web-1", "old");
    web.awaitActive("web-1");
    restart(testbed, "web-2", "old");
    restart(testbed, "web-3", "old");
    web.awaitActiveAmong(List.of("web-1", "web-2", "web-3"));

    Deployment broken = deploy(testbed, "broken");

    assertThat(broken.output()).contains("web-2 belongs to a failed rollout").endsWith("exit 1\n");
    assertThat(broken.restarted()).containsExactly("web-2");
    assertThat(testbed.shell().run("baton members web --timeout 2m")).contains("broken (failed)");

    Deployment good = deploy(testbed, "good");

    assertThat(good.output()).endsWith("exit 0\n");
    assertThat(good.restarted()).containsExactly("web-2", "web-3", "web-1");
    assertThat(Files.readAllLines(testbed.directory().resolve("starts")))
        .containsExactly("web-1 old", "web-2 broken", "web-1 old", "web-2 good");
    assertThat(web.actives()).containsExactly("web-2");

    // The old release has passed before, but no longer works, as after a schema migration.
    brokenReleases.add("old");
    Deployment rollback = deploy(testbed, "old");
    assertThat(rollback.output())
        .contains("web-1 belongs to a failed rollout")
        .endsWith("exit 1\n");
    assertThat(rollback.restarted()).containsExactly("web-1");
    web.awaitActive("web-2");
  }

  private Deployment deploy(Testbed testbed, String release) throws Exception {
    OperatorShell shell = testbed.shell().with("RELEASE", release);
    String script = Manual.commands("operations/rollouts.md", "Deploying to plain machines");
    FutureTask<String> output =
        new FutureTask<>(() -> shell.run(SSH + "set +e; (" + script + "); echo exit $?"));
    new Thread(output, "deployment").start();
    Path request = shell.directory().resolve("restart");
    List<String> restarted = new ArrayList<>();
    while (true) {
      await().atMost(TIMEOUT).until(() -> output.isDone() || Files.exists(request));
      if (output.isDone()) {
        System.out.println(output.get());
        return new Deployment(output.get(), restarted);
      }
      String member = Files.readString(request);
      restart(testbed, member, release);
      restarted.add(member);
      Files.delete(request);
    }
  }

  /** The broken release runs for a moment, so that its member is active and ready at first. */
  private void restart(Testbed testbed, String member, String release) {
    SupervisorProcess old = members.get(member);
    if (old != null) {
      old.supervisor().destroy();
      await().atMost(TIMEOUT).until(() -> !old.isAlive());
    }
    String work =
        "echo %s %s >> %s; %s"
            .formatted(
                member,
                release,
                testbed.directory().resolve("starts"),
                brokenReleases.contains(release) ? "sleep 1; exit 3" : "exec sleep 600");
    members.put(
        member,
        testbed
            .member("web", member)
            .variable("BATON_ROLLOUT", release)
            .variable("BATON_ROLLOUT_TRIAL", brokenReleases.contains(release) ? "30s" : "2s")
            .start(List.of("sh", "-c", work)));
  }
}
