package io.baton.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.zaxxer.hikari.HikariDataSource;
import io.baton.fence.FencedException;
import io.baton.spring.FencedApplications.Guarded;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

/** The writes of a superseded instance do not commit, however the application makes them. */
abstract class JdbcFencingContract {
  private final FencedApplications applications = newApplications();

  abstract FencedApplications newApplications();

  @AfterEach
  void stop() {
    applications.close();
  }

  static void addJdbc(GenericApplicationContext beans) {
    beans.registerBean(
        "transactionManager",
        JdbcTransactionManager.class,
        () -> new JdbcTransactionManager(beans.getBean(HikariDataSource.class)));
  }

  static JdbcTemplate jdbc(ApplicationContext application) {
    return new JdbcTemplate(application.getBean(DataSource.class));
  }

  static void pay(ApplicationContext application, String id) {
    jdbc(application).update("INSERT INTO payment VALUES (?)", id);
  }

  @Test
  void statementsOutsideATransactionAreFenced() {
    ApplicationContext a = applications.start(JdbcFencingContract::addJdbc);
    Runnable job =
        () -> {
          pay(a, "early");
          assertThat(jdbc(a).queryForList("SELECT id FROM payment")).hasSize(1);
          applications.supersede();
          pay(a, "late");
        };

    assertThatThrownBy(() -> a.getBean(Guarded.class).run(job)).isInstanceOf(FencedException.class);

    pay(a, "unguarded");
    assertThat(applications.payments()).containsExactly("early", "unguarded");
  }

  @Test
  void aTransactionThatIsOpenDuringTheFailoverIsRolledBack() {
    ApplicationContext a = applications.start(JdbcFencingContract::addJdbc);
    Runnable job =
        () -> {
          pay(a, "early");
          applications.supersede();
          pay(a, "late");
        };

    assertThatThrownBy(() -> a.getBean(Guarded.class).runInTransaction(job))
        .isInstanceOf(FencedException.class);

    assertThat(applications.payments()).isEmpty();
  }

  /** A job may log a failed item and go on, after a deadlock or a claim on another Galera node. */
  @Test
  void aRollbackByTheDatabaseDoesNotLiftTheFence() {
    ApplicationContext a = applications.start(JdbcFencingContract::addJdbc);
    String abort =
        applications.isPostgres()
            ? "ROLLBACK; DO $$ BEGIN RAISE 'victim' USING ERRCODE = '40001'; END $$"
            : "ROLLBACK; CALL SIGNAL('40001', 'victim')";
    Runnable job =
        () -> {
          assertThatThrownBy(() -> jdbc(a).execute(abort)).hasStackTraceContaining("victim");
          applications.supersede();
          pay(a, "late");
        };

    assertThatThrownBy(() -> a.getBean(Guarded.class).runInTransaction(job))
        .isInstanceOf(FencedException.class);

    assertThat(applications.payments()).isEmpty();
  }

  @Test
  void aRollbackToASavepointDoesNotLiftTheFence() {
    ApplicationContext a = applications.start(JdbcFencingContract::addJdbc);
    Guarded guarded = a.getBean(Guarded.class);
    TransactionTemplate outer = new TransactionTemplate(a.getBean(JdbcTransactionManager.class));
    AtomicBoolean rejected = new AtomicBoolean();
    Consumer<TransactionStatus> job =
        transaction -> {
          Object savepoint = transaction.createSavepoint();
          guarded.run(() -> {
            pay(a, "undone");
            transaction.rollbackToSavepoint(savepoint);
            applications.supersede();
            assertThatThrownBy(() -> pay(a, "late")).isInstanceOf(RuntimeException.class);
            rejected.set(true);
          });
        };

    assertThatThrownBy(() -> outer.executeWithoutResult(job));

    assertThat(rejected).isTrue();
    assertThat(applications.payments()).isEmpty();
  }

  @Test
  void aNestedTransactionCanRollBack() {
    ApplicationContext a = applications.start("a", JdbcFencingContract::addJdbc);
    applications.instances.cluster.awaitActive(Instances.GROUP, "a");
    TransactionTemplate nested = new TransactionTemplate(a.getBean(JdbcTransactionManager.class));
    nested.setPropagationBehavior(TransactionTemplate.PROPAGATION_NESTED);

    a.getBean(Guarded.class)
        .runInTransaction(() -> {
          nested.executeWithoutResult(transaction -> {
            pay(a, "undone");
            transaction.setRollbackOnly();
          });
          pay(a, "kept");
        });

    assertThat(applications.payments()).containsExactly("kept");
  }

  @Test
  void aMissingTableStopsTheStart() {
    assertThatThrownBy(() -> applications.start("a", beans -> {}, "baton.fence.create-table=false"))
        .hasStackTraceContaining("baton.fence.enabled: the database cannot be fenced")
        .hasStackTraceContaining("baton_fence");
  }

  @Test
  void unfencedWorkRunsOutsideATransaction() {
    ApplicationContext a = applications.start(JdbcFencingContract::addJdbc);

    a.getBean(Guarded.class)
        .run(() -> {
          applications.supersede();
          Unfenced.run(() -> pay(a, "exempt"));
          if (applications.isPostgres()) {
            Unfenced.run(() -> jdbc(a).execute("VACUUM payment"));
          }
          assertThatThrownBy(() -> pay(a, "late")).isInstanceOf(FencedException.class);
        });

    assertThat(applications.payments()).containsExactly("exempt");
  }

  record Flusher(ApplicationContext application, Diary diary) {
    @OnPassive
    void flush() {
      diary.add(String.valueOf(catchThrowable(() -> pay(application, "flushed")) != null));
    }
  }

  @Test
  void onPassiveCannotWriteOnceTheSuccessorIsActive() {
    Diary failed = new Diary();
    applications.start(
        beans -> beans.registerBean(Flusher.class, () -> new Flusher(beans, failed)));
    applications.supersede();

    applications.instances.cluster.heal("a");

    failed.awaitLine("true");
    assertThat(applications.payments()).isEmpty();
  }
}
