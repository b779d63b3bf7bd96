package io.baton.spring;

import static io.baton.spring.JdbcFencingContract.jdbc;
import static io.baton.spring.JdbcFencingContract.pay;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.LockLostException;
import io.baton.agent.lock.LockRequest;
import io.baton.agent.lock.Locks;
import io.baton.agent.lock.NamedLock;
import io.baton.fence.FencedException;
import io.baton.shedlock.BatonLockProvider;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

/** The writes of a superseded lock holder do not commit, however it has taken the lock. */
abstract class LockFencingContract {
  private final FencedApplications applications = newApplications();

  abstract FencedApplications newApplications();

  @AfterEach
  void stop() {
    applications.close();
  }

  /** The ways in which an application can work under the lock "orders". */
  enum LockUse {
    REENTRANT {
      @Override
      void run(ApplicationContext application, Runnable work) {
        NamedLock lock = application.getBean(Locks.class).lock("orders");
        lock.lock();
        HeldLock held = lock.heldLock();
        try (held) {
          work.run();
        }
      }
    },
    FROM_THE_AGENT {
      @Override
      void run(ApplicationContext application, Runnable work) {
        HeldLock held =
            application.getBean(Agent.class).group().locks().tryLock("orders").orElseThrow();
        try (held) {
          work.run();
        }
      }
    },
    SUPERVISED_ON_ANOTHER_THREAD {
      @Override
      void run(ApplicationContext application, Runnable work) throws Exception {
        try (HeldLock held =
            CompletableFuture.supplyAsync(() -> application.getBean(Locks.class).tryLock("orders"))
                .join()
                .orElseThrow()) {
          held.supervise(Executors.callable(work));
        }
      }
    },
    SHEDLOCK_WITHOUT_ANNOTATION {
      @Override
      void run(ApplicationContext application, Runnable work) {
        new DefaultLockingTaskExecutor(new BatonLockProvider(application.getBean(Locks.class)))
            .executeWithLock(
                work,
                new LockConfiguration(
                    Instant.now(), "orders", Duration.ofMinutes(1), Duration.ZERO));
      }
    };

    abstract void run(ApplicationContext application, Runnable work) throws Exception;
  }

  /** Lets "b" take the lock that the frozen "a" holds, and run the work under it. */
  private void takeOverLock(String name, Runnable work) {
    applications.supersede();
    Locks locks = applications.standby().getBean(Locks.class);
    await()
        .atMost(Diary.TIMEOUT)
        .until(() -> {
          Optional<HeldLock> lock = locks.tryLock(name);
          try {
            lock.ifPresent(held -> work.run());
          } finally {
            lock.ifPresent(HeldLock::close);
          }
          return lock.isPresent();
        });
  }

  /** Returns what the work throws. The holder stays frozen until then. */
  private Throwable failureOf(LockUse use, ApplicationContext a, ThrowingCallable work)
      throws Exception {
    AtomicReference<Throwable> failure = new AtomicReference<>();
    Throwable lost =
        catchThrowable(() ->
            use.run(
                a,
                () -> {
                  failure.set(catchThrowable(work));
                  applications.instances.cluster.heal("a");
                }));
    assertThat(lost)
        .satisfiesAnyOf(
            none -> assertThat(none).isNull(),
            e -> assertThat(e).isInstanceOf(LockLostException.class));
    return failure.get();
  }

  @ParameterizedTest
  @EnumSource
  void aLockHolderCannotWriteOnceTheNextHolderHasRead(LockUse use) throws Exception {
    ApplicationContext a = applications.start(JdbcFencingContract::addJdbc);
    ApplicationContext b = applications.standby();
    TransactionTemplate reading = new TransactionTemplate(b.getBean(JdbcTransactionManager.class));
    reading.setReadOnly(true);

    Throwable failure =
        failureOf(
            use,
            a,
            () -> {
              pay(a, "early");
              takeOverLock(
                  "orders",
                  () -> reading.execute(any -> jdbc(b).queryForList("SELECT id FROM payment")));
              pay(a, "late");
            });
    pay(a, "after the release");

    assertThat(failure).isInstanceOf(FencedException.class);
    assertThat(applications.payments()).containsExactly("after the release", "early");
  }

  @Test
  void theOpenTransactionOfAFrozenLockHolderIsEnded() throws Exception {
    ApplicationContext a = applications.start(JdbcFencingContract::addJdbc);
    TransactionTemplate transaction =
        new TransactionTemplate(a.getBean(JdbcTransactionManager.class));
    Consumer<TransactionStatus> work =
        any -> {
          pay(a, "order");
          takeOverLock("orders", () -> pay(applications.standby(), "order"));
        };

    assertThat(failureOf(LockUse.FROM_THE_AGENT, a, () -> transaction.executeWithoutResult(work)))
        .isInstanceOf(FencedException.class);
    assertThat(applications.payments()).containsExactly("order");
  }

  @Test
  void oneTransactionCanTakeALockSeveralTimes() {
    ApplicationContext a = applications.start(JdbcFencingContract::addJdbc);
    Lock lock = a.getBean(Locks.class).lock("x".repeat(255));

    new TransactionTemplate(a.getBean(JdbcTransactionManager.class))
        .executeWithoutResult(any -> {
          for (String id : List.of("1", "2", "3")) {
            lock.lock();
            try {
              pay(a, id);
            } finally {
              lock.unlock();
            }
          }
        });

    assertThat(applications.payments()).containsExactly("1", "2", "3");
  }

  @Test
  void theHoldersOfASemaphoreDoNotSupersedeEachOther() throws Exception {
    ApplicationContext a = applications.start(JdbcFencingContract::addJdbc);
    ApplicationContext b = applications.standby();
    LockRequest request = LockRequest.of("exports").permits(2);

    HeldLock first = a.getBean(Locks.class).acquire(request).orElseThrow();
    HeldLock second = b.getBean(Locks.class).acquire(request).orElseThrow();
    try (first;
        second) {
      pay(b, "b");
      CompletableFuture<Object> other = new CompletableFuture<>();
      new Thread(() ->
          other.complete(
              String.valueOf(
                  catchThrowable(() -> first.supervise(Executors.callable(() -> pay(a, "a")))))))
          .start();
      assertThat(other.join()).isEqualTo("null");
    }

    assertThat(applications.payments()).containsExactly("a", "b");
  }

  @Test
  void workThatTheAgentItselfRunsUnderTheRoleIsFenced() {
    ApplicationContext a = applications.start(JdbcFencingContract::addJdbc);

    assertThatThrownBy(() ->
            a.getBean(Agent.class)
                .group()
                .runIfActive(lease -> {
                  applications.supersede();
                  pay(a, "late");
                }))
        .isInstanceOf(FencedException.class);
    assertThat(applications.payments()).isEmpty();
  }

  @EnableSchedulerLock(defaultLockAtMostFor = "1m")
  static class LockedJobs {
    @Bean
    static LockProvider lockProvider(Locks locks) {
      return new BatonLockProvider(locks);
    }

    @SchedulerLock(name = "settle")
    public void settle(Runnable body) {
      body.run();
    }
  }

  @Test
  void aSchedulerLockMethodIsFencedByItsLock() {
    ApplicationContext a = applications.start("a", beans -> beans.registerBean(LockedJobs.class));
    applications.instances.cluster.awaitActive(Instances.GROUP, "a");
    ApplicationContext b = applications.start("b", beans -> beans.registerBean(LockedJobs.class));
    applications.instances.cluster.awaitReady(Instances.GROUP, "b");
    Runnable successor = () -> b.getBean(LockedJobs.class).settle(() -> pay(b, "successor"));
    Runnable job =
        () -> {
          pay(a, "early");
          applications.supersede();
          await()
              .atMost(Diary.TIMEOUT)
              .until(() -> {
                successor.run();
                return applications.payments().contains("successor");
              });
          try {
            pay(a, "late");
          } finally {
            applications.instances.cluster.heal("a");
          }
        };

    assertThatThrownBy(() -> a.getBean(LockedJobs.class).settle(job))
        .isInstanceOf(FencedException.class);

    assertThat(applications.payments()).containsExactly("early", "successor");
  }
}
