package io.baton.jepsen.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.Machine;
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

/** {@code baton run -f} as on a laptop. */
@Tag(Tier.SOAK)
@Tag(Area.OPERATIONS)
@WithTestbed
final class ServiceFileIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @Test
  void itCreatesTheGroupAndRunsOnlyTheCommandChecksOfItsOwnFile(Testbed testbed) throws Exception {
    testbed.startCluster(1);
    Machine machine = testbed.machine("a");
    String text =
        """
        group: web
        checks:
          own: {command: [touch, own]}
        run:
          command: [sh, -c, 'printf %s "$BATON_MEMBER $0" >ran; exec sleep 1d', 'a "b" \\c']
          member: overridden
        """;
    machine.write("web.yaml", text);
    String baton = ClusterPlan.of(1).home().resolve("bin/baton").toString();
    String endpoints = "--endpoints=" + String.join(",", testbed.cluster().endpoints());

    machine.start("run", List.of(baton, endpoints, "run", "-f", "web.yaml", "--member", "m"));

    Path ran = machine.directory().resolve("ran");
    Await.until("the file's check", TIMEOUT, () -> Files.exists(ran.resolveSibling("own")));
    Await.until("the command", TIMEOUT, () -> ran.toFile().length() > 0);
    assertThat(ran).hasContent("m a \"b\" \\c");

    machine.write("other.yaml", text.replace("touch, own", "touch, injected"));
    machine.run(List.of(baton, endpoints, "apply", "-f", "other.yaml", "--timeout=1m"));
    Await.until(
        "the member to report the other command",
        TIMEOUT,
        () -> testbed.operator().groups().members("web").toString().contains("is not run"));
    assertThat(ran.resolveSibling("injected")).doesNotExist();
  }
}
