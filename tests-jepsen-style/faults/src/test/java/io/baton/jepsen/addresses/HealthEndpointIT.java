package io.baton.jepsen.addresses;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.server.Nginx;
import io.baton.jepsen.testbed.Member;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.Area;
import io.baton.testing.FreePorts;
import io.baton.testing.Tier;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What an Auto Scaling group would see at {@code /healthy}. It replaces an instance only after
 * consecutive failures, so each verdict must hold in every sample of a period.
 */
@Tag(Tier.SOAK)
@Tag(Area.NETWORK)
@WithTestbed
final class HealthEndpointIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final List<String> CRASHES_UNTIL_REPAIRED =
      List.of("sh", "-c", "test -e repaired && exec sleep 600; sleep 0.5; exit 1");

  private final int broken = FreePorts.one();
  private final int standby = FreePorts.one();

  @Test
  void failsForACommandThatCrashesAtEveryStartAndForNothingElse(Testbed testbed) throws Exception {
    testbed.startCluster(1);
    TestGroup group =
        testbed.createGroup("jobs", GroupSpec.newBuilder().setTtlMillis(10_000).build());
    Member a = testbed.member("jobs", "a").options("--http=127.0.0.1:" + broken);
    a.start(CRASHES_UNTIL_REPAIRED);

    await().atMost(TIMEOUT).until(() -> passes(broken, "/live") && !passes(broken, "/healthy"));
    holds(20, "the crash loop fails", () -> passes(broken, "/live") && !passes(broken, "/healthy"));
    assertThat(Files.readString(a.log()))
        .contains("giving up on the command")
        .doesNotContain("ready()");

    Files.createFile(a.machine().directory().resolve("repaired"));
    await().atMost(TIMEOUT).until(() -> passes(broken, "/healthy"));
    group.awaitActive("a");
    testbed
        .member("jobs", "b")
        .options("--http=127.0.0.1:" + standby)
        .startReady(CRASHES_UNTIL_REPAIRED);
    holds(2, "the active member and the standby pass", this::bothPass);

    testbed.cluster().kill9(0);
    holds(15, "both pass for more than a TTL without coordinators", this::bothPass);
    assertThat(passes(broken, "/active")).isFalse();
  }

  private boolean bothPass() {
    return passes(broken, "/healthy") && passes(standby, "/healthy");
  }

  private static void holds(int seconds, String description, Callable<Boolean> condition) {
    await(description)
        .pollInterval(Duration.ofMillis(100))
        .failFast(description + " not in every sample", () -> !condition.call())
        .during(Duration.ofSeconds(seconds))
        .atMost(TIMEOUT)
        .until(() -> true);
  }

  private static boolean passes(int port, String path) {
    return Nginx.get("http://127.0.0.1:" + port + path).isPresent();
  }
}
