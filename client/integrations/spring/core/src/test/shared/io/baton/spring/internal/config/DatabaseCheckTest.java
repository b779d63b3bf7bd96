package io.baton.spring.internal.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.baton.spring.SwitchableDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

final class DatabaseCheckTest {
  private final DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
  private final DatabaseCheck check = new DatabaseCheck(beans, Duration.ZERO);
  private final SwitchableDatabase database = new SwitchableDatabase();
  private final AtomicInteger attempts = new AtomicInteger();

  private interface Connector {
    Connection connect() throws SQLException;
  }

  private void register(Connector connector) {
    beans.registerSingleton(
        "orders",
        new DelegatingDataSource() {
          @Override
          public Connection getConnection() throws SQLException {
            attempts.incrementAndGet();
            return connector.connect();
          }
        });
  }

  private static void awaitThat(Callable<Boolean> condition) {
    await().pollInterval(Duration.ofMillis(2)).atMost(Duration.ofSeconds(30)).until(condition);
  }

  private void awaitFailure() {
    awaitThat(() -> catchThrowable(check::run) != null);
  }

  private void awaitPass() {
    awaitThat(() -> catchThrowable(check::run) == null);
  }

  /** The second attempt begins only after the first has ended. */
  private void assertPassesAfterAnAttempt() throws Exception {
    int before = attempts.get();
    awaitThat(() -> {
      check.run();
      return attempts.get() >= before + 2;
    });
    check.run();
  }

  private HikariDataSource pool() {
    HikariDataSource pool = new HikariDataSource();
    pool.setDataSource(database);
    pool.setMaximumPoolSize(1);
    pool.setConnectionTimeout(250);
    return pool;
  }

  @Test
  void aPoolFailsWhileItsDatabaseIsDown() throws Exception {
    try (HikariDataSource pool = pool()) {
      register(pool::getConnection);
      assertPassesAfterAnAttempt();

      database.stop();
      // The pool does not validate a connection that is borrowed as often as in this test.
      pool.getHikariPoolMXBean().softEvictConnections();
      awaitFailure();
      assertThat(catchThrowable(check::run))
          .hasMessageStartingWith("DataSource orders ")
          .hasMessageNotContaining(SwitchableDatabase.SECRET);

      database.start();
      awaitPass();
    }
  }

  @Test
  void anExhaustedPoolPasses() throws Exception {
    try (HikariDataSource pool = pool();
        Connection _ = pool.getConnection()) {
      register(pool::getConnection);

      assertPassesAfterAnAttempt();
    }
  }

  @Test
  void aServerWithoutASpareConnectionPasses() throws Exception {
    register(() -> {
      throw new SQLException("sorry, too many clients already", "53300");
    });

    assertPassesAfterAnAttempt();
  }

  @Test
  void aSlowDatabasePassesWithoutBlockingTheCheckAndGetsOneAttemptAtATime() throws Exception {
    Semaphore response = new Semaphore(0);
    register(() -> {
      response.acquireUninterruptibly();
      return database.getConnection();
    });
    check.run();
    awaitThat(() -> attempts.get() == 1);

    for (int i = 0; i < 1_000; i++) {
      check.run();
    }

    assertThat(attempts).hasValue(1);
    response.release();
  }

  @Test
  void anApplicationsOnlyConnectionStaysOpen() throws Exception {
    try (Connection only = database.getConnection()) {
      beans.registerSingleton("embedded", new SingleConnectionDataSource(only, false));
      register(database::getConnection);

      for (int i = 0; i < 10; i++) {
        assertPassesAfterAnAttempt();
      }

      assertThat(only.isClosed()).isFalse();
    }
  }

  @Test
  void aLazyBeanIsNotCreated() throws Exception {
    RootBeanDefinition archive = new RootBeanDefinition(DataSource.class, SwitchableDatabase::new);
    archive.setLazyInit(true);
    beans.registerBeanDefinition("archive", archive);
    register(database::getConnection);

    assertPassesAfterAnAttempt();

    assertThat(beans.containsSingleton("archive")).isFalse();
  }

  @Test
  void aLazyRouterIsJudgedByItsDefaultTargetAndPassesWithoutOne() throws Exception {
    AbstractRoutingDataSource router =
        new AbstractRoutingDataSource() {
          @Override
          protected @Nullable Object determineCurrentLookupKey() {
            return null;
          }
        };
    router.setTargetDataSources(Map.of("tenant", database));
    router.afterPropertiesSet();
    register(new LazyConnectionDataSourceProxy(router)::getConnection);
    database.stop();
    assertPassesAfterAnAttempt();

    router.setDefaultTargetDataSource(database);
    router.afterPropertiesSet();
    awaitFailure();
    database.start();
    awaitPass();
  }
}
