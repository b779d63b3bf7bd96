package io.baton.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.fence.FencedException;
import io.baton.fence.jdbc.Fence;
import io.baton.spring.FencedApplications.Guarded;
import io.baton.testing.Tier;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.SingletonTargetSource;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/** The fence behind a routing {@code DataSource} with one database per tenant. */
@Tag(Tier.SLOW)
final class RoutingFencingTest {
  private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

  private final FencedApplications applications = new FencedApplications();
  private final DataSource tenant =
      new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
  private final Map<Object, Object> targets = new HashMap<>(Map.of("acme", tenant));
  private final List<Router> routers = new ArrayList<>();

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
              routers.add(router);
              return foreignWrapper(new LazyConnectionDataSourceProxy(router));
            },
            definition -> definition.setPrimary(true));
  }

  /** Wraps a data source without Spring's base class, as a statement logger does. */
  private static DataSource foreignWrapper(DataSource target) {
    return ProxyFactory.getProxy(DataSource.class, new SingletonTargetSource(target));
  }

  private DataSource addTenant(String name) {
    DataSource added =
        new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    new JdbcTemplate(added).execute("CREATE TABLE payment (id VARCHAR(40))");
    targets.put(name, added);
    routers.forEach(Router::initialize);
    return added;
  }

  @Test
  void aTenantThatIsAddedLaterIsFencedToo() {
    ApplicationContext a = applications.start(routing(Router::new));
    JdbcTemplate routed = new JdbcTemplate(a.getBean(DataSource.class));
    List<DataSource> added = new ArrayList<>();
    Runnable pausedJob =
        () -> {
          added.add(addTenant("early"));
          TENANT.set("early");
          routed.update("INSERT INTO payment VALUES ('in time')");
          applications.supersede();
          added.add(addTenant("late"));
          TENANT.set("late");
          routed.update("INSERT INTO payment VALUES ('late')");
        };

    assertThatThrownBy(() -> a.getBean(Guarded.class).run(pausedJob))
        .isInstanceOf(FencedException.class);

    assertThat(added)
        .flatMap(
            each -> new JdbcTemplate(each).queryForList("SELECT id FROM payment", String.class))
        .containsExactly("in time");
  }

  @Test
  void aSchemaWithAFenceTableOfItsOwnIsRefused() {
    new JdbcTemplate(tenant)
        .execute(
            "CREATE SCHEMA other; CREATE TABLE other.payment (id VARCHAR(40));"
                + " CREATE TABLE other.baton_fence (resource VARCHAR(255), epoch BIGINT, holder VARCHAR(255))");
    ApplicationContext a = applications.start(routing(Router::new));
    ConnectionCallback<Integer> write =
        connection -> {
          connection.setSchema("OTHER");
          try (Statement statement = connection.createStatement()) {
            return statement.executeUpdate("INSERT INTO payment VALUES ('unclaimed')");
          }
        };
    TENANT.set("acme");

    assertThatThrownBy(() ->
            a.getBean(Guarded.class)
                .run(() -> new JdbcTemplate(a.getBean(DataSource.class)).execute(write)))
        .hasStackTraceContaining("Let all schemas share one table");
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
  void aReadReplicaAmongTheTargetsDoesNotPreventAPromotionEvenWhileItIsDown() {
    AtomicReference<String> state = new AtomicReference<>("25006");
    targets.put(
        "replica",
        new DriverManagerDataSource() {
          @Override
          public Connection getConnection() throws SQLException {
            throw new SQLException("the replica is read-only, or down", state.get());
          }
        });
    applications.start(routing(Router::new));
    state.set("08001");

    applications.supersede();

    assertThat(
            new JdbcTemplate(tenant).queryForList("SELECT holder FROM baton_fence", String.class))
        .containsExactly("b");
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
