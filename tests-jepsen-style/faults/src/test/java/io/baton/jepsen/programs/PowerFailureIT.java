package io.baton.jepsen.programs;

import static org.awaitility.Awaitility.await;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The example of tests-jepsen-style/README.md. */
@Tag(Tier.GATE)
@Tag(Area.PROGRAMS)
@Requires(Need.NAMESPACES)
@WithTestbed
final class PowerFailureIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @Test
  void aStandbyTakesOver(Testbed testbed) throws Exception {
    testbed.startCluster(1);
    testbed.shell().run("baton group create jobs");
    List<String> work = List.of("sh", "-c", "touch working; exec sleep 600");
    Machine a = testbed.machine("a");
    Machine b = testbed.machine("b");
    testbed.member("jobs", "a").start(work);
    await().atMost(TIMEOUT).until(() -> Files.exists(a.directory().resolve("working")));
    testbed.member("jobs", "b").start(work);

    a.powerOff();

    await().atMost(TIMEOUT).until(() -> Files.exists(b.directory().resolve("working")));
  }
}
