package io.baton.spring;

import static io.baton.spring.Instances.GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.ActiveMember;
import io.baton.agent.Agent;
import io.baton.agent.lock.HeldLock;
import io.baton.testing.Area;
import io.baton.testing.FreePorts;
import io.baton.testing.Seed;
import io.baton.testing.Tier;
import io.baton.testkit.TestCluster;
import io.baton.testkit.TestGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fills an application's heap repeatedly, and moves the role after each time. The application must
 * never work under an old lease. It must recover, unless a class failed to initialize and it
 * reports that it is broken.
 */
@Tag(Area.FRAMEWORKS)
final class FullHeapTest {
  @TempDir Path directory;
  private final int port = FreePorts.one();

  /** The session survives, so its expiry cannot do the cleaning up. */
  @Test
  @Tag(Tier.SOAK)
  void anApplicationOutlastsAFullHeap() throws Exception {
    run(Duration.ofMinutes(1), 300, 3_000);
  }

  /** Some of these times exceed the TTL. */
  @Test
  @Tag(Tier.SOAK)
  void randomTimesWithoutMemory() throws Exception {
    run(Duration.ofSeconds(10), new Random(Seed.get()).ints(6, 0, 15_000).toArray());
  }

  private void run(Duration ttl, int... fullMillis) throws Exception {
    try (TestCluster cluster = TestCluster.start();
        ChildApplication a =
            new ChildApplication(
                FullHeapApplication.class,
                cluster,
                directory,
                Stream.empty(),
                "-Xmx40m",
                "-Dbaton.http=127.0.0.1:" + port)) {
      cluster.createGroup(GROUP, TestGroup.activePassive().ttl(ttl));
      eventually(a, "the first run", () -> !a.ask("runs").equals("0"));
      Agent b = cluster.agent(GROUP, "b").start();
      checkWorks(cluster, a, b);
      for (int millis : fullMillis) {
        String response = a.send("fill " + millis);
        var _ =
            CompletableFuture.runAsync(
                () -> ChildApplication.get(port, "/live").join(),
                CompletableFuture.delayedExecutor(
                    millis / 2, TimeUnit.MILLISECONDS, task -> new Thread(task).start()));
        assertThat(a.awaitOutput(response)).isEqualTo("true");
        checkWorks(cluster, a, b);
        if (isBroken(a)) {
          assertThat(a.ask("problems")).contains("is broken", "Could not initialize class");
          return;
        }
      }
    }
  }

  private void checkWorks(TestCluster cluster, ChildApplication a, Agent b) throws IOException {
    await().atMost(ChildApplication.TIMEOUT).until(() -> moveTo(cluster, "b"));
    assertThat(a.ask("call")).as("a call on the passive instance").contains("NotActiveException");
    assertThat(a.ask("fence")).as("the tokens outside a guarded method").isEqualTo("[]");
    eventually(a, "@OnPassive", () -> a.ask("working").equals("false"));
    eventually(a, "the watch", () -> a.ask("watched").equals("b"));
    eventually(
        a,
        "the release of the lock",
        () -> {
          Optional<HeldLock> lock = b.group().locks().tryLock("stock");
          lock.ifPresent(HeldLock::close);
          return lock.isPresent();
        });
    String checks = a.ask("checks");
    String runs = a.ask("runs");
    eventually(a, "the role", () -> moveTo(cluster, "a"));
    eventually(
        a,
        "a call under the new epoch",
        () ->
            a.ask("call")
                .equals("" + b.group().activeMember().map(ActiveMember::epoch).orElse(-1L)));
    eventually(a, "the watch", () -> a.ask("watched").equals("a"));
    eventually(a, "a health check", () -> !a.ask("checks").equals(checks));
    eventually(a, "a job", () -> !a.ask("runs").equals(runs));
    eventually(a, "/live", () -> ChildApplication.get(port, "/live").get().statusCode() == 200);
    eventually(a, "the liveness", () -> a.ask("liveness").equals("CORRECT"));
  }

  private static boolean moveTo(TestCluster cluster, String member) {
    if (cluster.active(GROUP).contains(member)) {
      return true;
    }
    try {
      cluster.switchover(GROUP, member);
    } catch (IllegalStateException notYet) {
      // The member is not ready, or a handover is in progress.
    }
    return false;
  }

  private static void eventually(ChildApplication a, String what, Callable<Boolean> condition) {
    await(what).atMost(ChildApplication.TIMEOUT).until(() -> condition.call() || isBroken(a));
  }

  /** A callback that the full heap has delayed breaks the liveness too, but only for a while. */
  private static boolean isBroken(ChildApplication a) throws IOException {
    return a.ask("liveness").equals("BROKEN") && a.ask("problems").contains("is broken");
  }
}
