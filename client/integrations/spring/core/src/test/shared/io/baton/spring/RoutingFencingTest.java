package io.baton.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.fence.FencedException;
import io.baton.fence.jdbc.Fence;
import io.baton.spring.FencedApplications.Guarded;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/** The fence behind a routing {@code DataSource} with one database per tenant. */
final class RoutingFencingTest {
  private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

  private final FencedApplications applications = new FencedApplications();
  private final DataSource tenant =
      new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
  private final Map<Object, Object> targets = new HashMap<>(Map.of("acme", tenant));

  static class Router extends AbstractRoutingDataSource {
    @Override
    protected Object determineCurrentLookupKey() {
      return TENANT.get();
    }
  }

  @AfterEach
  void stop() {
    TENANT.remove();
    applications.close();
  }

  private Consumer<GenericApplicationContext> routing(Supplier<Router> type) {
    return beans ->
        beans.registerBean(
            "tenants",
            DataSource.class,
            () -> {
              Router router = type.get();
              router.setTargetDataSources(targets);
              router.setDefaultTargetDataSource(applications.database());
              router.afterPropertiesSet();
              return new LazyConnectionDataSourceProxy(router);
            },
            definition -> definition.setPrimary(true));
  }

  @Test
  void aSupersededInstanceCannotWriteToATenant() throws SQLException {
    new JdbcTemplate(tenant).execute("CREATE TABLE payment (id VARCHAR(40))");
    new Fence(tenant, "any", "any").createTable();
    ApplicationContext a = applications.start(routing(Router::new));
    JdbcTemplate routed = new JdbcTemplate(a.getBean(DataSource.class));
    Runnable pausedJob =
        () -> {
          TENANT.set("acme");
          routed.update("INSERT INTO payment VALUES ('in time')");
          applications.supersede();
          routed.update("INSERT INTO payment VALUES ('late')");
        };

    assertThatThrownBy(() -> a.getBean(Guarded.class).run(pausedJob))
        .isInstanceOf(FencedException.class);

    assertThat(new JdbcTemplate(tenant).queryForList("SELECT id FROM payment", String.class))
        .containsExactly("in time");
  }

  @Test
  void aReadReplicaAmongTheTargetsDoesNotPreventAPromotion() {
    targets.put(
        "replica",
        new DriverManagerDataSource() {
          @Override
          public Connection getConnection() throws SQLException {
            throw new SQLException("cannot execute UPDATE in a read-only transaction", "25006");
          }
        });

    applications.start(routing(Router::new));

    assertThat(
            new JdbcTemplate(tenant).queryForList("SELECT holder FROM baton_fence", String.class))
        .containsExactly("a");
  }

  @Test
  void startupFailsIfTheTargetsCannotBeListed() {
    Supplier<Router> dynamic =
        () ->
            new Router() {
              @Override
              protected DataSource determineTargetDataSource() {
                return tenant;
              }
            };

    assertThatThrownBy(() -> applications.start("a", routing(dynamic)))
        .hasStackTraceContaining("overrides determineTargetDataSource");
  }
}
