package io.baton.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Lease;
import io.baton.fence.FencedException;
import io.baton.testing.Tier;
import io.baton.testkit.TestCluster;
import io.baton.testkit.TestGroup;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** Tests applications that serve the slots of a sharded group, with the fence. */
@Tag(Tier.SLOW)
final class ShardedGroupTest {
  private static final String GROUP = "orders";
  private static final int SLOTS = 4;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final FencedApplications applications = new FencedApplications();
  private final TestCluster cluster = applications.instances.cluster;

  /** Runs what a test gives to its slot 0. */
  static class Partitions {
    final Set<Integer> served = ConcurrentHashMap.newKeySet();
    final BlockingQueue<Runnable> work = new LinkedBlockingQueue<>();

    @PerSlot(group = GROUP)
    public void serve(Lease lease) throws InterruptedException {
      served.add(lease.slot());
      try {
        while (true) {
          (lease.slot() == 0 ? work : new LinkedBlockingQueue<Runnable>()).take().run();
        }
      } finally {
        served.remove(lease.slot());
      }
    }
  }

  @BeforeEach
  void createGroup() {
    cluster.createGroup(GROUP, TestGroup.sharded(SLOTS));
  }

  @AfterEach
  void stop() {
    applications.close();
  }

  /** An application with an {@code @OnlyWhileActive} method, and a sharded second group. */
  private ConfigurableApplicationContext start(String member) {
    return applications.start(
        member,
        beans -> {
          JdbcFencingContract.addJdbc(beans);
          beans.registerBean(Partitions.class);
        },
        "baton.groups.orders.sharded=true");
  }

  private static Set<Integer> served(ApplicationContext application) {
    return application.getBean(Partitions.class).served;
  }

  private static void pay(ApplicationContext application, String id) {
    new JdbcTemplate(application.getBean(DataSource.class))
        .update("INSERT INTO payment VALUES (?)", id);
  }

  private void supersede(ApplicationContext b) {
    cluster.freeze("a");
    cluster.advanceTime(Duration.ofSeconds(70));
    await().atMost(TIMEOUT).until(() -> served(b).size() == SLOTS);
  }

  @Test
  void theInstancesShareTheSlotsAndTakeThoseOfOneThatStops() {
    ConfigurableApplicationContext a = start("a");
    await().atMost(TIMEOUT).until(() -> served(a).size() == SLOTS);
    Set<Integer> ofA = served(a);
    ApplicationContext b = start("b");

    await()
        .atMost(TIMEOUT)
        .until(() -> {
          cluster.advanceTime(Duration.ofSeconds(1));
          return served(b).size() == SLOTS / 2;
        });

    assertThat(ofA).hasSize(SLOTS / 2).doesNotContainAnyElementsOf(served(b));
    a.close();
    assertThat(ofA).isEmpty();
    await().atMost(TIMEOUT).until(() -> served(b).size() == SLOTS);
  }

  @Test
  void theWritesOfASupersededSlotMethodAreFenced() {
    ApplicationContext a = start("a");
    await().atMost(TIMEOUT).until(() -> served(a).size() == SLOTS);
    ApplicationContext b = start("b");
    List<Throwable> rejections = new CopyOnWriteArrayList<>();

    a.getBean(Partitions.class)
        .work
        .add(() -> {
          pay(a, "early");
          supersede(b);
          rejections.add(catchThrowable(() -> pay(a, "late")));
        });

    await().atMost(TIMEOUT).until(() -> !rejections.isEmpty());
    assertThat(rejections.get(0)).isInstanceOf(FencedException.class);
    assertThat(applications.payments()).containsExactly("early");
  }

  @Test
  void aRequestRunsOnlyOnTheOwnerOfItsSlotAndIsFenced() {
    ApplicationContext a = start("a");
    await().atMost(TIMEOUT).until(() -> served(a).size() == SLOTS);
    ApplicationContext b = start("b");
    cluster.awaitReady(GROUP, "b");
    assertThat(b.getBean(OwnedSlots.class).runIfOwned(GROUP, 0, lease -> pay(b, "foreign")))
        .isFalse();

    assertThatThrownBy(() ->
            a.getBean(OwnedSlots.class)
                .runIfOwned(
                    GROUP,
                    0,
                    lease -> {
                      pay(a, "early");
                      supersede(b);
                      pay(a, "late");
                    }))
        .isInstanceOf(FencedException.class);

    await()
        .atMost(TIMEOUT)
        .until(
            () -> b.getBean(OwnedSlots.class).runIfOwned(GROUP, "any key", lease -> pay(b, "new")));
    assertThat(applications.payments()).containsExactly("early", "new");
  }

  @Test
  void aSlotMethodForAGroupThatIsNotDeclaredAsShardedIsRefused() {
    assertThatThrownBy(() ->
            applications.instances.start(
                "a", beans -> beans.registerBean(Partitions.class), "baton.groups.orders.weight=1"))
        .hasStackTraceContaining("not declared as sharded");
  }

  @Test
  void workForOneActiveInstanceInAShardedGroupIsRefused() {
    assertThatThrownBy(() ->
            applications.start(
                "a", JdbcFencingContract::addJdbc, "baton.group=orders", "baton.sharded=true"))
        .hasStackTraceContaining("would run on all of them");
  }

  static class Endless {
    @PerSlot(group = GROUP)
    @Transactional
    public void serve() {}
  }

  @Test
  void aTransactionalSlotMethodIsRefused() {
    assertThatThrownBy(() ->
            applications.instances.start(
                "a",
                beans -> beans.registerBean(Endless.class),
                "baton.groups.orders.sharded=true"))
        .hasStackTraceContaining("would not commit");
  }
}
