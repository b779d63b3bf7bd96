package io.baton.spring.internal.config;

import io.baton.agent.ReportableException;
import io.baton.agent.health.Check;
import io.baton.spring.ApplicationHealth;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.jdbc.datasource.SmartDataSource;
import org.springframework.util.ClassUtils;

/**
 * A check that fails while one of the application's databases is unreachable. All groups share it.
 * Thread-safe.
 *
 * <p>A wait is no failure, because an instance that works can exhaust its pool or slow its database
 * down. Actuator's indicator {@code db} cannot tell that from an outage, so data sources are probed
 * directly. Each probe has a thread of its own, and the check only reads the latest results.
 */
final class DatabaseCheck implements Check {
  /** Actuator's other databases. Redis and Elasticsearch often hold data that work can lack. */
  private static final List<String> INDICATORS =
      List.of("cassandra", "couchbase", "mongo", "neo4j", "r2dbc");

  private static final boolean POOL_METADATA =
      ClassUtils.isPresent(
          "org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider",
          DatabaseCheck.class.getClassLoader());

  private static final boolean SPRING_JDBC =
      ClassUtils.isPresent(
          "org.springframework.jdbc.datasource.SmartDataSource",
          DatabaseCheck.class.getClassLoader());

  /** The SQL states of PostgreSQL and MySQL for a server that has no connection to spare. */
  private static final List<String> BUSY = List.of("53300", "08004");

  private static final int VALIDATION_SECONDS = 5;
  private static final int MAX_CAUSES = 20;

  private final ConfigurableListableBeanFactory beans;
  private final Duration interval;
  private @Nullable List<Probe> probes;

  /** Creates the check, which probes each database at most once per interval. */
  DatabaseCheck(ConfigurableListableBeanFactory beans, Duration interval) {
    this.beans = beans;
    this.interval = interval;
  }

  @Override
  public synchronized void run() throws ReportableException {
    if (probes == null) {
      probes =
          Stream.concat(
                  Stream.of(beans.getBeanNamesForType(DataSource.class, true, false))
                      .map(name ->
                          new Probe(
                              "DataSource " + name, () -> validate(name), () -> isIdle(name))),
                  beans.getBeanProvider(ApplicationHealth.class).stream()
                      .flatMap(health -> INDICATORS.stream().map(name -> probe(health, name))))
              .toList();
    }
    probes.forEach(Probe::advance);
    for (Probe probe : probes) {
      probe.report();
    }
  }

  private Probe probe(ApplicationHealth health, String indicator) {
    Check attempt =
        () -> {
          if (health.status(indicator).filter("DOWN"::equals).isPresent()) {
            throw new ReportableException(indicator + " is DOWN");
          }
        };
    return new Probe(indicator, attempt, () -> false);
  }

  /**
   * Skips a lazy bean that is not in use, and one that shares its only connection, which a probe
   * would close. A router picks the target for a thread without a key.
   */
  private void validate(String bean) throws SQLException, ReportableException {
    if (beans.containsSingleton(bean)
        && !(SPRING_JDBC && beans.getBean(bean) instanceof SmartDataSource)) {
      try (Connection connection = beans.getBean(bean, DataSource.class).getConnection()) {
        if (!connection.isValid(VALIDATION_SECONDS)) {
          throw new ReportableException("DataSource " + bean + " does not respond");
        }
      }
    }
  }

  private boolean isIdle(String bean) {
    return POOL_METADATA && beans.containsSingleton(bean) && Pools.isIdle(beans, bean);
  }

  /** A driver's errors have an SQL state. A pool's timeout has none, nor has a router's refusal. */
  private static boolean isFromDatabase(Exception error) {
    return Stream.<Throwable>iterate(error, Objects::nonNull, Throwable::getCause)
        .limit(MAX_CAUSES)
        .map(cause -> cause instanceof SQLException e ? e.getSQLState() : null)
        .anyMatch(state -> state != null && !BUSY.contains(state));
  }

  /** The attempts to reach one database, of which at most one is in flight. */
  private final class Probe {
    private final String name;
    private final Check attempt;
    private final BooleanSupplier poolIsIdle;
    private long startedNanos = System.nanoTime() - interval.toNanos();
    private boolean running;
    private @Nullable ReportableException failure;

    Probe(String name, Check attempt, BooleanSupplier poolIsIdle) {
      this.name = name;
      this.attempt = attempt;
      this.poolIsIdle = poolIsIdle;
    }

    synchronized void advance() {
      if (System.nanoTime() - startedNanos < interval.toNanos()) {
        return;
      }
      if (!running) {
        Thread.ofVirtual()
            .name("baton-database-check")
            .inheritInheritableThreadLocals(false)
            .start(this::run);
        running = true;
        startedNanos = System.nanoTime();
      } else if (failure == null && poolIsIdle.getAsBoolean()) {
        // The pool is not exhausted, and would name the cause only after its timeout.
        failure = new ReportableException(name + " gives no connection");
      }
    }

    private void run() {
      try {
        attempt.run();
        setFailure(null);
      } catch (ReportableException e) {
        setFailure(e);
      } catch (Exception e) {
        if (isFromDatabase(e)) {
          setFailure(new ReportableException(name + " gives no connection", e));
        }
      } finally {
        synchronized (this) {
          running = false;
        }
      }
    }

    private synchronized void setFailure(@Nullable ReportableException latest) {
      failure = latest;
    }

    synchronized void report() throws ReportableException {
      if (failure != null) {
        throw failure;
      }
    }
  }

  /** This class is loaded only if Boot's support for JDBC is present. */
  private static final class Pools {
    static boolean isIdle(ConfigurableListableBeanFactory beans, String bean) {
      DataSource source = beans.getBean(bean, DataSource.class);
      return beans.getBeanProvider(DataSourcePoolMetadataProvider.class).stream()
          .map(provider -> provider.getDataSourcePoolMetadata(source))
          .anyMatch(pool -> pool != null && Objects.equals(pool.getActive(), 0));
    }
  }
}
