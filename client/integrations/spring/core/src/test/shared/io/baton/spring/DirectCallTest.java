package io.baton.spring;

import static io.baton.spring.Instances.GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.baton.agent.Agent;
import io.baton.agent.job.Job;
import io.baton.agent.job.Jobs;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.Locks;
import io.baton.agent.lock.LocksUnavailableException;
import io.baton.fence.FencedException;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.baton.testkit.FakeAgent;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * A direct call of a {@code @RunOnce} method has the job's lock and fence, and is never skipped.
 */
final class DirectCallTest {
  private final FencedApplications applications = new FencedApplications();
  private final Diary diary = new Diary();
  private final AtomicReference<Runnable> body = new AtomicReference<>(() -> diary.add("ran"));

  static class Payments {
    private final Runnable body;

    Payments(Runnable body) {
      this.body = body;
    }

    @Scheduled(cron = "${cron:-}")
    @RunOnce(name = "pay", maxRunTime = "${limit:}")
    @Transactional
    public void pay() {
      body.run();
    }
  }

  @AfterEach
  void stop() {
    applications.close();
  }

  private ConfigurableApplicationContext start(String member, String... properties) {
    ConfigurableApplicationContext context =
        applications.start(
            member,
            beans -> {
              beans.registerBean(Payments.class, () -> new Payments(() -> body.get().run()));
              JdbcFencingContract.addJdbc(beans);
            },
            properties);
    applications.instances.cluster.awaitReady(GROUP, member);
    return context;
  }

  @Test
  @Tag(Tier.SLOW)
  void aCallWaitsForTheLockOfAnotherInstanceOutsideItsTransaction() {
    ConfigurableApplicationContext a = start("a");
    CompletableFuture<Void> call;
    try (Agent other = applications.instances.cluster.agent(GROUP, "b").start();
        HeldLock run = other.group().locks().tryLock("pay").orElseThrow()) {
      long epoch = run.epoch();
      body.set(() -> diary.add("ran with a later epoch: " + (CurrentGrant.get().epoch() > epoch)));
      call = new CompletableFuture<>();
      Thread caller =
          new Thread(() -> {
            a.getBean(Payments.class).pay();
            call.complete(null);
          });
      caller.start();
      await()
          .atMost(Diary.TIMEOUT)
          .during(Duration.ofMillis(200))
          .until(() -> caller.getState() == Thread.State.TIMED_WAITING);

      assertThat(diary.lines()).isEmpty();
      assertThat(a.getBean(HikariDataSource.class).getHikariPoolMXBean().getActiveConnections())
          .isZero();
    }

    assertThat(call).succeedsWithin(Diary.TIMEOUT);
    assertThat(diary.lines()).containsExactly("ran with a later epoch: true");
  }

  @Test
  @Tag(Tier.SLOW)
  void aCallerThatHasTheLockDoesNotWaitForItself() throws InterruptedException {
    ConfigurableApplicationContext a = start("a");
    Payments payments = a.getBean(Payments.class);
    Locks locks = a.getBean(Locks.class);

    HeldLock own = locks.tryLock("pay").orElseThrow();
    try (own) {
      payments.pay();
    }
    a.getBean(Jobs.class).runOnce(Job.named("pay"), Instant.now(), run -> payments.pay());
    new TransactionTemplate(a.getBean(PlatformTransactionManager.class))
        .executeWithoutResult(status -> {
          payments.pay();
          payments.pay();
          assertThat(locks.tryLock("pay")).as("the lock before the caller's commit").isEmpty();
        });
    body.set(() -> {
      body.set(() -> diary.add("ran"));
      payments.pay();
    });
    payments.pay();

    assertThat(diary.lines()).hasSize(5);
    locks.tryLock("pay").orElseThrow().close();
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.JOBS)
  void aSupersededCallCannotCommit() {
    ConfigurableApplicationContext a = start("a");
    Payments b = start("b").getBean(Payments.class);
    body.set(() -> {
      new JdbcTemplate(a.getBean(DataSource.class)).update("INSERT INTO payment VALUES ('late')");
      applications.supersede();
      body.set(() -> diary.add("b ran"));
      CompletableFuture.runAsync(b::pay).join();
    });

    assertThatThrownBy(a.getBean(Payments.class)::pay).isInstanceOf(FencedException.class);

    assertThat(diary.lines()).containsExactly("b ran");
    assertThat(applications.payments()).isEmpty();
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.JOBS)
  void aCallIsInterruptedAfterTheMaximumRunTime() {
    Payments payments = start("a", "limit=1s").getBean(Payments.class);
    body.set(() -> {
      try {
        new CountDownLatch(1).await();
      } catch (InterruptedException e) {
        diary.add("interrupted, and valid: " + CurrentGrant.get().isValid());
      }
    });

    var _ = CompletableFuture.runAsync(payments::pay);

    diary.awaitLine("interrupted, and valid: false");
  }

  @Test
  @Tag(Tier.SLOW)
  void withoutAnAgentACallThrows() {
    ConfigurableApplicationContext a = start("a");
    a.getBean(Agent.class).close();

    assertThatThrownBy(a.getBean(Payments.class)::pay)
        .isInstanceOf(LocksUnavailableException.class);
    assertThat(diary.lines()).isEmpty();
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.JOBS)
  void withoutCoordinatorsACallThrows() {
    Payments payments = start("a").getBean(Payments.class);
    applications.instances.cluster.partition("a");

    assertThatThrownBy(payments::pay).isInstanceOf(LocksUnavailableException.class);
    assertThat(diary.lines()).isEmpty();
  }

  @Test
  @Tag(Tier.SLOW)
  void aCallIsARunThatIsDueNow() {
    Payments payments = start("a").getBean(Payments.class);
    Instant before = Instant.now().minusMillis(1);
    body.set(() -> {
      assertThat(CurrentGrant.run().dueTime()).isBetween(before, Instant.now());
      assertThat(CurrentGrant.run().epoch()).isEqualTo(CurrentGrant.get().epoch());
      assertThat(CurrentGrant.run().isScheduled()).isFalse();
      diary.add(CurrentGrant.run().name());
    });

    payments.pay();

    assertThat(diary.lines()).containsExactly("pay");
  }

  @Test
  @Tag(Tier.SLOW)
  void callsAndRunsOfAFakeAgentDoNotSupersedeEachOther() {
    FakeAgent agent = new FakeAgent(GROUP, "a");
    Payments payments =
        applications
            .start(
                "a",
                beans -> {
                  beans.registerBean(FakeAgent.class, () -> agent);
                  beans.registerBean(Payments.class, () -> new Payments(body.get()));
                  JdbcFencingContract.addJdbc(beans);
                },
                "cron=* * * * * *")
            .getBean(Payments.class);
    agent.jobs().advanceTime(Duration.ofSeconds(3));
    int runs = diary.lines().size();

    payments.pay();
    payments.pay();
    agent.jobs().advanceTime(Duration.ofSeconds(1));

    assertThat(runs).isGreaterThan(1);
    assertThat(diary.lines()).hasSize(runs + 3);
  }
}
