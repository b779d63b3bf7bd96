package io.baton.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.job.JobRun;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.baton.testkit.FakeAgent;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** With the fence, the transaction of a retried {@code @RunOnce} method commits exactly once. */
@ExtendWith(OutputCaptureExtension.class)
class RunOnceFencingTest {
  private final FencedApplications applications = newApplications();
  private final FakeAgent agent = new FakeAgent(Instances.GROUP, "a");
  private final Diary diary = new Diary();

  /** Writes a payment that names its attempt, and then runs the test's code. */
  static class Payments {
    @Autowired DataSource database;
    @Autowired Runnable afterWrite;

    @Scheduled(fixedDelayString = "1d")
    @RunOnce(name = "pay", maxAttempts = 3, retryDelay = "0s")
    public void pay() {
      new JdbcTemplate(database)
          .update("INSERT INTO payment VALUES (?)", "attempt " + CurrentGrant.run().attempt());
      afterWrite.run();
    }
  }

  static class TransactionalPayments extends Payments {
    @Override
    @Scheduled(fixedDelayString = "1d")
    @Transactional
    public void pay() {
      super.pay();
    }
  }

  static class InnerTransaction {
    @Autowired DataSource database;
    @Autowired PlatformTransactionManager transactions;
    @Autowired Runnable afterWrite;

    @Scheduled(fixedDelayString = "1d")
    @RunOnce(name = "pay", maxAttempts = 3, retryDelay = "0s")
    public void pay(JobRun run) {
      new TransactionTemplate(transactions)
          .executeWithoutResult(status ->
              new JdbcTemplate(database)
                  .update("INSERT INTO payment VALUES (?)", "attempt " + run.attempt()));
      afterWrite.run();
    }
  }

  static class LimitedPayments extends Payments {
    @Override
    @Scheduled(fixedDelayString = "1d")
    @RunOnce(name = "pay", maxRunTime = "1m")
    @Transactional
    public void pay() {
      super.pay();
    }
  }

  FencedApplications newApplications() {
    return new FencedApplications();
  }

  @AfterEach
  void stop() {
    applications.close();
  }

  private static Consumer<GenericApplicationContext> job(Class<?> type, Runnable afterWrite) {
    return beans -> {
      beans.registerBean("afterWrite", Runnable.class, () -> afterWrite);
      beans.registerBean(type);
    };
  }

  private void runWithFake(Consumer<GenericApplicationContext> job) {
    applications.start(
        "a",
        job.andThen(beans -> beans.registerBean(FakeAgent.class, () -> agent)),
        "baton.fence.enabled=true");
    agent.jobs().advanceTime(Duration.ofMinutes(1));
  }

  private ConfigurableApplicationContext start(String member, Runnable afterWrite) {
    return applications.start(
        member, job(TransactionalPayments.class, afterWrite).andThen(JdbcFencingContract::addJdbc));
  }

  private static void failFirstAttempt() {
    if (CurrentGrant.run().attempt() == 1) {
      throw new IllegalStateException("the first attempt fails");
    }
  }

  private static void afterCommit(Runnable action) {
    TransactionSynchronizationManager.registerSynchronization(
        new TransactionSynchronization() {
          @Override
          public void afterCommit() {
            action.run();
          }
        });
  }

  private void assertOneCommit(Consumer<GenericApplicationContext> transactions) {
    Runnable failBeforeAndThenAfterTheCommit =
        () -> {
          failFirstAttempt();
          afterCommit(() -> {
            throw new IllegalStateException("the commit's response is lost");
          });
        };

    runWithFake(
        job(TransactionalPayments.class, failBeforeAndThenAfterTheCommit).andThen(transactions));

    assertThat(applications.payments()).containsExactly("attempt 2");
    assertThat(agent.jobs().attempts())
        .extracting(each -> each.failure().isEmpty())
        .containsExactly(false, false, true);
  }

  @Test
  void aRetryRepeatsARolledBackRunAndSkipsACommittedOne() {
    assertOneCommit(JdbcFencingContract::addJdbc);
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.JOBS)
  void aJpaTransactionAlsoStoresTheDueTime() {
    assertOneCommit(JpaFencingTest::addJpa);
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.JOBS)
  void aMethodWithoutItsOwnTransactionIsRetriedInFull(CapturedOutput output) {
    runWithFake(
        job(InnerTransaction.class, RunOnceFencingTest::failFirstAttempt)
            .andThen(JdbcFencingContract::addJdbc));

    assertThat(applications.payments()).containsExactly("attempt 1", "attempt 2");
    assertThat(output).contains("A retry of job pay can repeat its writes");
  }

  static class Mailer {
    @Scheduled(fixedDelayString = "1d")
    @RunOnce(maxAttempts = 3)
    public void send() {}
  }

  @Test
  void aJobThatWritesNothingIsNotWarnedAboutItsRetries(CapturedOutput output) {
    runWithFake(job(Mailer.class, () -> {}));

    assertThat(agent.jobs().attempts()).hasSize(1).allMatch(each -> each.failure().isEmpty());
    assertThat(output).doesNotContain("can repeat its writes");
  }

  @Test
  void aJobThatNeedsNoDatabaseRunsWhileTheDatabaseIsDown() {
    AtomicBoolean down = new AtomicBoolean();
    DataSource database =
        new DelegatingDataSource(applications.database()) {
          @Override
          public Connection getConnection() throws SQLException {
            if (down.get()) {
              throw new SQLException("connection refused", "08001");
            }
            return super.getConnection();
          }
        };
    applications.start(
        "a",
        beans -> {
          beans.registerBean(
              "cut", DataSource.class, () -> database, bean -> bean.setPrimary(true));
          beans.registerBean(FakeAgent.class, () -> agent);
          beans.registerBean(Mailer.class);
        });
    down.set(true);

    agent.jobs().advanceTime(Duration.ofMinutes(1));

    assertThat(agent.jobs().attempts()).hasSize(1).allMatch(each -> each.failure().isEmpty());
  }

  static class CountedPayments {
    @Autowired Runnable afterWrite;

    @Scheduled(fixedDelayString = "1d")
    @RunOnce(maxAttempts = 2, retryDelay = "0s")
    @Transactional
    public int pay() {
      afterWrite.run();
      return 1;
    }
  }

  @Test
  void aCommittedRunOfAMethodWithAResultIsSkippedToo() {
    Runnable loseTheResponse =
        () ->
            afterCommit(() -> {
              throw new IllegalStateException("the commit's response is lost");
            });

    runWithFake(job(CountedPayments.class, loseTheResponse).andThen(JdbcFencingContract::addJdbc));

    assertThat(agent.jobs().attempts())
        .extracting(each -> each.failure().isEmpty())
        .containsExactly(false, true);
  }

  private void pause() {
    diary.add("paused");
    await().atMost(Duration.ofMinutes(3)).until(() -> diary.lines().contains("resume"));
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.JOBS)
  void anInstanceThatWasPausedBeforeItsCommitCannotCommit() {
    ConfigurableApplicationContext a = start("a", this::pause);
    diary.awaitLine("paused");
    start("b", () -> afterCommit(() -> diary.add("b committed")));

    applications.supersede();
    diary.awaitLine("b committed");
    diary.add("resume");
    applications.instances.cluster.heal("a");
    a.close();

    assertThat(applications.payments()).containsExactly("attempt 2");
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.JOBS)
  void aShutdownWaitsForTheRunBeforeItClosesTheDataSource() {
    ConfigurableApplicationContext a = start("a", this::pause);
    a.addApplicationListener(event -> {
      if (event instanceof ContextClosedEvent) {
        diary.add("closing with " + applications.payments());
      }
    });
    applications.instances.cluster.awaitActive(Instances.GROUP, "a");
    Agent member = a.getBean(Agent.class);
    diary.awaitLine("paused");

    CompletableFuture<Void> closed = CompletableFuture.runAsync(a::close);
    await().atMost(Diary.TIMEOUT).until(() -> !member.group().runIfActive(lease -> {}));
    diary.add("resume");

    assertThat(closed).succeedsWithin(Diary.TIMEOUT);
    assertThat(diary.lines()).endsWith("resume", "closing with [attempt 1]");
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.JOBS)
  void aRunThatIgnoresItsMaximumTimeDoesNotCommit() {
    CompletableFuture<Integer> outcome = new CompletableFuture<>();
    Runnable overrun =
        () -> {
          TransactionSynchronizationManager.registerSynchronization(
              new TransactionSynchronization() {
                @Override
                public void afterCompletion(int status) {
                  outcome.complete(status);
                }
              });
          diary.add("written");
          CompletableFuture.runAsync(() -> diary.awaitLine("resume")).join();
          boolean _ = Thread.interrupted();
        };
    applications.start(
        "a", job(LimitedPayments.class, overrun).andThen(JdbcFencingContract::addJdbc));
    diary.awaitLine("written");

    applications.instances.cluster.advanceTime(Duration.ofSeconds(90));
    diary.add("resume");

    assertThat(outcome).succeedsWithin(Diary.TIMEOUT);
    assertThat(applications.payments()).isEmpty();
  }

  @Test
  void anInstanceWithoutItsDatabaseLeavesTheRunToAnother() {
    AtomicBoolean cutOff = new AtomicBoolean();
    CompletableFuture<Boolean> poolTimeout = new CompletableFuture<>();
    DataSource database =
        new DelegatingDataSource(applications.database()) {
          @Override
          public Connection getConnection() throws SQLException {
            if (cutOff.get()) {
              diary.add("a waits for its pool");
              poolTimeout.join();
            }
            return super.getConnection();
          }
        };
    Consumer<GenericApplicationContext> unreliable =
        beans -> {
          beans.registerBean(
              "cut", DataSource.class, () -> database, bean -> bean.setPrimary(true));
          beans.registerBean("afterWrite", Runnable.class, () -> () -> {});
        };
    try {
      GenericApplicationContext a = (GenericApplicationContext) applications.start("a", unreliable);
      applications.instances.cluster.awaitActive(Instances.GROUP, "a");
      cutOff.set(true);
      a.registerBean(Payments.class);
      a.getBean(Payments.class);
      diary.awaitLine("a waits for its pool");

      applications.start("b", job(Payments.class, () -> diary.add("b ran")));

      diary.awaitLine("b ran");
      assertThat(applications.payments()).containsExactly("attempt 1");
    } finally {
      poolTimeout.complete(true);
    }
  }
}
