package io.baton.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.Lease;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.baton.testkit.TestCluster;
import io.baton.testkit.TestGroup;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Tests which work of an application counts as hung under {@code max-silence}. */
@Tag(Tier.GATE)
@Tag(Area.FRAMEWORKS)
final class HungMethodTest {
  private static final String GROUP = "watched";
  private static final Duration MAX_SILENCE = Duration.ofSeconds(3);
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final FencedApplications applications = new FencedApplications();
  private final TestCluster cluster = applications.instances.cluster;
  private final CompletableFuture<Void> response = new CompletableFuture<>();

  @AfterEach
  void stop() {
    response.complete(null);
    applications.close();
  }

  private void waitForTheBank() {
    response.join();
  }

  @Test
  void aGuardedMethodMayRunForLongWhileItCommitsButNotWhileItIsSilent() {
    cluster.createGroup(GROUP, TestGroup.activePassive().maxSilence(MAX_SILENCE));
    ConfigurableApplicationContext a =
        applications.start("a", JdbcFencingContract::addJdbc, "baton.group=" + GROUP);
    cluster.awaitActive(GROUP, "a");
    CompletableFuture<Object> liveness = new CompletableFuture<>();
    a.addApplicationListener(
        new ApplicationListener<AvailabilityChangeEvent<?>>() {
          @Override
          public void onApplicationEvent(AvailabilityChangeEvent<?> event) {
            liveness.complete(event.getState());
          }
        });
    JdbcTemplate jdbc = new JdbcTemplate(a.getBean(DataSource.class));
    Agent agent = a.getBean(Agent.class);
    CompletableFuture<Void> committed = new CompletableFuture<>();
    Runnable batch =
        () -> {
          await()
              .pollInSameThread()
              .during(MAX_SILENCE.multipliedBy(2))
              .atMost(MAX_SILENCE.multipliedBy(10))
              .until(() ->
                  jdbc.update("INSERT INTO payment VALUES (?)", UUID.randomUUID().toString()) == 1
                      && !agent.isBroken());
          committed.complete(null);
          waitForTheBank();
        };

    var _ =
        CompletableFuture.runAsync(() -> a.getBean(FencedApplications.Guarded.class).run(batch));

    assertThat(committed).succeedsWithin(TIMEOUT);
    assertThat(liveness).succeedsWithin(TIMEOUT).hasToString("BROKEN");
    assertThat(agent.problems().toString()).contains("stalled", "HungMethodTest.waitForTheBank");
  }

  /** Loads its slots until the test lets it go on. */
  static class Partitions {
    final CountDownLatch loading = new CountDownLatch(1);
    final CountDownLatch loaded = new CountDownLatch(1);

    @PerSlot(group = GROUP)
    public void serve(Lease lease, Runnable open) throws InterruptedException {
      loading.countDown();
      loaded.await();
      open.run();
      new CountDownLatch(1).await();
    }
  }

  private static boolean serves(ApplicationContext application, int slot) {
    return application.getBean(OwnedSlots.class).runIfOwned(GROUP, slot, lease -> {});
  }

  @Test
  void aSlotGetsNoRequestsUntilItsMethodHasOpenedIt() throws InterruptedException {
    cluster.createGroup(GROUP, TestGroup.sharded(2));
    ApplicationContext a =
        applications.start(
            "a",
            beans -> beans.registerBean(Partitions.class),
            "baton.groups.watched.sharded=true");
    Partitions partitions = a.getBean(Partitions.class);
    partitions.loading.await();

    assertThat(serves(a, 0) || serves(a, 1)).isFalse();
    partitions.loaded.countDown();

    await().atMost(TIMEOUT).until(() -> serves(a, 0) && serves(a, 1));
  }

  @Test
  void slotsThatOnlyWaitForRequestsAreIdle() {
    cluster.createGroup(GROUP, TestGroup.sharded(2).maxSilence(MAX_SILENCE));
    ApplicationContext a =
        applications.start("a", beans -> {}, "baton.groups.watched.sharded=true");
    Agent agent = a.getBean(Agent.class);
    await().atMost(TIMEOUT).until(() -> agent.group(GROUP).leases().size() == 2);

    await()
        .during(MAX_SILENCE.multipliedBy(2))
        .atMost(MAX_SILENCE.multipliedBy(4))
        .until(() -> !agent.isBroken());
  }
}
