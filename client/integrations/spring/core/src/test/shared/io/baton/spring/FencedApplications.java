package io.baton.spring;

import com.zaxxer.hikari.HikariDataSource;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

/**
 * Two fenced applications, "a" (active) and "b", that share a database with the table {@code
 * payment}. The database is H2, unless a URL is given.
 */
final class FencedApplications implements AutoCloseable {
  /** Runs a test's code as the body of a guarded method. */
  static class Guarded {
    @OnlyWhileActive(orThrow = true)
    public void run(Runnable body) {
      body.run();
    }

    @OnlyWhileActive(orThrow = true)
    @Transactional
    public void runInTransaction(Runnable body) {
      body.run();
    }
  }

  @EnableTransactionManagement(proxyTargetClass = true)
  static class Transactions {}

  final Instances instances;
  private final String schema = "s" + UUID.randomUUID().toString().replace("-", "");
  private final String url;
  private final HikariDataSource observer;
  private ConfigurableApplicationContext standby;

  FencedApplications() {
    this("jdbc:h2:mem:" + UUID.randomUUID() + ";LOCK_TIMEOUT=30000", Instances.minimal());
  }

  FencedApplications(String url) {
    this(url, new Instances());
  }

  private FencedApplications(String url, Instances instances) {
    this.instances = instances;
    this.url = url;
    this.observer = pool();
    unfenced().execute("CREATE SCHEMA " + schema);
    unfenced().execute("CREATE TABLE payment (id VARCHAR(40) PRIMARY KEY)");
  }

  private HikariDataSource pool() {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(url);
    pool.setMaximumPoolSize(3);
    if (isPostgres()) {
      pool.addDataSourceProperty("currentSchema", schema);
    }
    return pool;
  }

  boolean isPostgres() {
    return url.startsWith("jdbc:postgresql:");
  }

  DataSource database() {
    return observer;
  }

  JdbcTemplate unfenced() {
    return new JdbcTemplate(observer);
  }

  List<String> payments() {
    return unfenced().queryForList("SELECT id FROM payment ORDER BY id", String.class);
  }

  /** Starts both applications, and returns the active one. */
  ConfigurableApplicationContext start(Consumer<GenericApplicationContext> beans) {
    ConfigurableApplicationContext a = start("a", beans);
    instances.cluster.awaitActive(Instances.GROUP, "a");
    standby = start("b", beans);
    instances.cluster.awaitReady(Instances.GROUP, "b");
    return a;
  }

  ConfigurableApplicationContext start(
      String member, Consumer<GenericApplicationContext> beans, String... properties) {
    return instances.start(
        member,
        context -> {
          context.registerBean("dataSource", HikariDataSource.class, this::pool);
          context.registerBean(Transactions.class);
          context.registerBean(Guarded.class);
          beans.accept(context);
        },
        properties);
  }

  ConfigurableApplicationContext standby() {
    return standby;
  }

  /** Makes "b" take over while "a" still considers its lease valid, as after a long pause. */
  void supersede() {
    instances.cluster.freeze("a");
    instances.cluster.advanceTime(Duration.ofSeconds(70));
    instances.cluster.awaitActive(Instances.GROUP, "b");
  }

  @Override
  public void close() {
    instances.cluster.heal("a");
    instances.close();
    unfenced()
        .execute(
            url.startsWith("jdbc:mariadb:")
                ? "DROP TABLE payment, baton_fence"
                : "DROP SCHEMA " + schema + " CASCADE");
    observer.close();
  }
}
