package io.baton.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.Locks;
import io.baton.fence.FencedException;
import io.baton.spring.FencedApplications.Guarded;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.Optional;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

/** JPA defers its writes until the commit, which may come after the guarded method has returned. */
@Tag(Tier.SOAK)
@Tag(Area.FRAMEWORKS)
class JpaFencingTest {
  private final FencedApplications applications = newApplications();

  @Entity
  @Table(name = "payment")
  static class Payment {
    @Id String id = "";
  }

  FencedApplications newApplications() {
    return new FencedApplications();
  }

  @AfterEach
  void stop() {
    applications.close();
  }

  static void addJpa(GenericApplicationContext beans) {
    beans.registerBean(
        "entityManagerFactory",
        LocalContainerEntityManagerFactoryBean.class,
        () -> {
          var factory = new LocalContainerEntityManagerFactoryBean();
          factory.setDataSource(beans.getBean(DataSource.class));
          factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
          factory.setManagedTypes(PersistenceManagedTypes.of(Payment.class.getName()));
          return factory;
        });
    beans.registerBean(
        "transactionManager",
        JpaTransactionManager.class,
        () -> new JpaTransactionManager(beans.getBean(EntityManagerFactory.class)));
  }

  private static EntityManager entities(ApplicationContext application) {
    return SharedEntityManagerCreator.createSharedEntityManager(
        application.getBean(EntityManagerFactory.class));
  }

  private static void pay(ApplicationContext application, String id) {
    Payment payment = new Payment();
    payment.id = id;
    entities(application).persist(payment);
  }

  @Test
  void aWriteThatIsFlushedAtTheCommitIsFenced() {
    ApplicationContext a = applications.start(JpaFencingTest::addJpa);
    Guarded guarded = a.getBean(Guarded.class);
    guarded.runInTransaction(() -> pay(a, "early"));
    Runnable job =
        () -> {
          pay(a, "late");
          applications.supersede();
        };

    assertThatThrownBy(() -> guarded.runInTransaction(job)).isInstanceOf(FencedException.class);

    assertThat(applications.payments()).containsExactly("early");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aWriteThatIsFlushedAfterTheReleaseOfItsLockIsFenced(boolean pausedInLock) {
    ApplicationContext a = applications.start(JpaFencingTest::addJpa);
    ApplicationContext b = applications.standby();
    Runnable takeOver =
        () -> {
          applications.supersede();
          await()
              .atMost(Diary.TIMEOUT)
              .until(() -> {
                Optional<HeldLock> lock = b.getBean(Locks.class).tryLock("orders");
                lock.ifPresent(held -> JdbcFencingContract.pay(b, "successor"));
                lock.ifPresent(HeldLock::close);
                return lock.isPresent();
              });
          applications.instances.cluster.heal("a");
        };
    Consumer<TransactionStatus> work =
        transaction -> {
          HeldLock lock = a.getBean(Locks.class).tryLock("orders").orElseThrow();
          try (lock) {
            pay(a, "late");
            if (pausedInLock) {
              takeOver.run();
            }
          }
          if (!pausedInLock) {
            takeOver.run();
          }
        };

    assertThatThrownBy(() ->
            new TransactionTemplate(a.getBean(JpaTransactionManager.class))
                .executeWithoutResult(work))
        .isInstanceOf(RuntimeException.class);
    assertThat(applications.payments()).containsExactly("successor");
  }

  @Test
  void aTerminatedSessionIsReportedAsFenced() {
    ApplicationContext a = applications.start(JpaFencingTest::addJpa);
    Runnable job =
        () -> {
          pay(a, "late");
          entities(a).flush();
          applications.supersede();
        };

    assertThatThrownBy(() -> a.getBean(Guarded.class).runInTransaction(job))
        .isInstanceOf(FencedException.class);

    assertThat(applications.payments()).isEmpty();
  }

  @Test
  void aTransactionThatEnclosesTheGuardedMethodIsFenced() {
    ApplicationContext a = applications.start(JpaFencingTest::addJpa);
    TransactionTemplate outer = new TransactionTemplate(a.getBean(JpaTransactionManager.class));
    Consumer<TransactionStatus> caller =
        transaction -> {
          a.getBean(Guarded.class).run(() -> pay(a, "late"));
          applications.supersede();
        };

    assertThatThrownBy(() -> outer.executeWithoutResult(caller))
        .hasStackTraceContaining(FencedException.class.getName());

    outer.executeWithoutResult(transaction -> pay(a, "unguarded"));
    assertThat(applications.payments()).containsExactly("unguarded");
  }
}
