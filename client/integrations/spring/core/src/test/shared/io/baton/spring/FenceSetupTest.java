package io.baton.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.baton.agent.Agent;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.Locks;
import io.baton.agent.watch.GroupWatch;
import io.baton.fence.FencedException;
import io.baton.fence.jdbc.Fence;
import io.baton.spring.FencedApplications.Guarded;
import io.baton.testing.Tier;
import io.baton.testkit.FakeAgent;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.BeanDefinitionHolder;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;

/** Which databases the starter fences, and what it reports about a setup that cannot work. */
@ExtendWith(OutputCaptureExtension.class)
@Tag(Tier.SLOW)
final class FenceSetupTest {
  private final FencedApplications applications = new FencedApplications();

  @AfterEach
  void stop() {
    applications.close();
  }

  private static void addArchive(GenericApplicationContext beans) {
    beans.registerBean(
        "archive",
        HikariDataSource.class,
        () -> {
          HikariDataSource pool = new HikariDataSource();
          pool.setJdbcUrl("jdbc:h2:mem:" + UUID.randomUUID());
          return pool;
        });
  }

  private static boolean hasFenceTable(ApplicationContext application, String dataSource) {
    return !new JdbcTemplate(application.getBean(dataSource, DataSource.class))
        .queryForList(
            "SELECT 1 FROM information_schema.tables"
                + " WHERE lower(table_name) = 'baton_fence' AND table_schema = current_schema")
        .isEmpty();
  }

  @Test
  void onlyTheNamedDataSourcesAreFenced() {
    ApplicationContext a =
        applications.start("a", FenceSetupTest::addArchive, "baton.fence.data-sources=archive");
    applications.instances.cluster.awaitActive(Instances.GROUP, "a");
    JdbcTemplate archive = new JdbcTemplate(a.getBean("archive", DataSource.class));
    archive.update("UPDATE baton_fence SET epoch = epoch + 1");

    assertThatThrownBy(() -> a.getBean(Guarded.class).run(() -> archive.execute("SELECT 1")))
        .hasStackTraceContaining("FencedException");

    assertThat(hasFenceTable(a, "archive")).isTrue();
    assertThat(hasFenceTable(a, "dataSource")).isFalse();
  }

  private static ApplicationContext startWith(
      Instances instances, Supplier<DataSource> database, Class<?> work, String... properties) {
    return instances.start(
        "a",
        beans -> {
          beans.registerBean("dataSource", DataSource.class, database);
          beans.registerBean(work);
        },
        properties);
  }

  @Test
  void everyDataSourceIsFencedByDefault() {
    ApplicationContext a = applications.start("a", FenceSetupTest::addArchive);
    applications.instances.cluster.awaitActive(Instances.GROUP, "a");

    for (String name : List.of("archive", "dataSource")) {
      JdbcTemplate jdbc = new JdbcTemplate(a.getBean(name, DataSource.class));
      Runnable work = () -> a.getBean(Guarded.class).run(() -> jdbc.execute("SELECT 1"));
      work.run();
      jdbc.update("UPDATE baton_fence SET epoch = epoch + 1");
      assertThatThrownBy(work::run).hasStackTraceContaining("FencedException");
    }
  }

  /** Returns a database that the fence does not support. */
  private DataSource oracle() {
    return renamed(DataSource.class, applications.database());
  }

  private static <T> T renamed(Class<T> type, Object target) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          Object result = method.invoke(target, arguments);
          return switch (method.getName()) {
            case "getConnection", "getMetaData" -> renamed(method.getReturnType(), result);
            case "getDatabaseProductName" -> "Oracle";
            default -> result;
          };
        };
    return type.cast(
        Proxy.newProxyInstance(Guarded.class.getClassLoader(), new Class<?>[] {type}, handler));
  }

  record LockUser(Locks locks) {}

  record AgentUser(Agent agent) {}

  record Watcher(GroupWatch watch) {}

  @ParameterizedTest
  @ValueSource(classes = {Guarded.class, LockUser.class, AgentUser.class})
  void startupFailsWithTheOptOutIfTheDatabaseCannotBeFenced(Class<?> work) {
    assertThatThrownBy(() -> startWith(applications.instances, this::oracle, work))
        .hasStackTraceContaining("this is Oracle")
        .hasStackTraceContaining("set baton.fence.enabled=false");
  }

  @Test
  void theOptOutLetsGuardedWorkUseAnyDatabase() {
    ApplicationContext a =
        startWith(applications.instances, this::oracle, Guarded.class, "baton.fence.enabled=false");
    applications.instances.cluster.awaitActive(Instances.GROUP, "a");

    a.getBean(Guarded.class).run(() -> JdbcFencingContract.pay(a, "order"));

    assertThat(applications.payments()).containsExactly("order");
  }

  @Test
  void anApplicationThatOnlyWatchesItsGroupMayHaveAnyDatabase() {
    ApplicationContext a = startWith(applications.instances, this::oracle, Watcher.class);

    assertThat(hasFenceTable(a, "dataSource")).isFalse();
  }

  @Test
  void aDatabaseThatIsDownAtStartupIsFencedOnceItIsUp() {
    AtomicBoolean up = new AtomicBoolean();
    DataSource database =
        new DelegatingDataSource(applications.database()) {
          @Override
          public Connection getConnection() throws SQLException {
            if (!up.get()) {
              throw new SQLException(
                  "as DBCP reports it", new SQLException("starting up", "57P03"));
            }
            return super.getConnection();
          }
        };
    ApplicationContext a = startWith(applications.instances, () -> database, LockUser.class);
    up.set(true);

    HeldLock lock = a.getBean(Locks.class).tryLock("orders").orElseThrow();
    try (lock) {
      JdbcFencingContract.pay(a, "early");
      applications.unfenced().update("UPDATE baton_fence SET epoch = epoch + 1");
      assertThatThrownBy(() -> JdbcFencingContract.pay(a, "late"))
          .isInstanceOf(FencedException.class);
    }
  }

  private void assertFenced(ApplicationContext application, String... dataSources) {
    applications.instances.cluster.awaitActive(Instances.GROUP, "a");
    List<Runnable> writes =
        Stream.of(dataSources)
            .map(name -> new JdbcTemplate(application.getBean(name, DataSource.class)))
            .<Runnable>map(jdbc ->
                () -> jdbc.update("INSERT INTO payment VALUES (?)", UUID.randomUUID().toString()))
            .toList();
    Guarded guarded = application.getBean(Guarded.class);

    writes.forEach(guarded::run);
    applications.unfenced().update("UPDATE baton_fence SET epoch = epoch + 1");

    assertThat(writes)
        .allSatisfy(write ->
            assertThatThrownBy(() -> guarded.run(write)).isInstanceOf(FencedException.class));
    assertThat(applications.payments()).hasSameSizeAs(writes);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aDataSourceIsFencedWithAndWithoutItsWrapper(boolean wrapperIsPrimary) {
    ApplicationContext a =
        applications.start(
            "a",
            beans -> {
              beans.getBeanDefinition("dataSource").setPrimary(!wrapperIsPrimary);
              beans.registerBean(
                  "lazy",
                  DataSource.class,
                  () ->
                      new LazyConnectionDataSourceProxy(
                          beans.getBean("dataSource", DataSource.class)),
                  definition -> definition.setPrimary(wrapperIsPrimary));
            });

    assertFenced(a, "lazy", "dataSource");
  }

  @Test
  void aRefreshedDataSourceIsFenced() {
    RefreshScope scope = new RefreshScope();
    ApplicationContext a =
        applications.instances.start(
            "a",
            beans -> {
              RootBeanDefinition pool =
                  new RootBeanDefinition(
                      DelegatingDataSource.class,
                      () -> new DelegatingDataSource(applications.database()));
              pool.setScope("refresh");
              beans.registerBeanDefinition(
                  "dataSource",
                  ScopedProxyUtils.createScopedProxy(
                          new BeanDefinitionHolder(pool, "dataSource"), beans, true)
                      .getBeanDefinition());
              beans.registerBean(RefreshScope.class, () -> scope);
              beans.registerBean(Guarded.class);
            });
    applications.instances.cluster.awaitActive(Instances.GROUP, "a");

    scope.refreshAll();

    assertFenced(a, "dataSource");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void startupFailsForADataSourceThatCannotGetAProxy(boolean inParent) {
    Consumer<GenericApplicationContext> beans =
        context -> {
          DefaultListableBeanFactory owner =
              inParent ? new DefaultListableBeanFactory() : context.getDefaultListableBeanFactory();
          owner.registerSingleton("shared", applications.database());
          if (inParent) {
            context.getBeanFactory().setParentBeanFactory(owner);
          }
          context.registerBean(Guarded.class);
        };

    assertThatThrownBy(() -> applications.instances.start("a", beans))
        .hasStackTraceContaining("the DataSource bean \"shared\" cannot be fenced")
        .hasStackTraceContaining("set baton.fence.enabled=false");
  }

  /** Cached test contexts can share a database, and each fake counts its epochs from the start. */
  @Test
  void testsWithAFakeAgentDoNotFenceEachOtherOut() {
    for (String member : List.of("a", "b")) {
      FakeAgent agent = new FakeAgent(Instances.GROUP, member);
      ApplicationContext test =
          applications.start(member, beans -> beans.registerBean(FakeAgent.class, () -> agent));
      agent.activate();
      test.getBean(Guarded.class).run(() -> JdbcFencingContract.pay(test, member));
    }

    assertThat(applications.payments()).containsExactly("a", "b");
  }

  @Test
  void anEmbeddedDatabaseIsFenced() {
    ApplicationContext a =
        startWith(
            applications.instances,
            () ->
                new EmbeddedDatabaseBuilder()
                    .setType(EmbeddedDatabaseType.H2)
                    .generateUniqueName(true)
                    .build(),
            Guarded.class);

    assertThat(hasFenceTable(a, "dataSource")).isTrue();
  }

  @Test
  void startupFailsIfANamedDataSourceDoesNotExist() {
    assertThatThrownBy(
            () -> applications.start("a", beans -> {}, "baton.fence.data-sources=achive"))
        .hasStackTraceContaining("there is no DataSource bean \"achive\"");
  }

  @Test
  void aClaimByAnotherClusterIsLoggedWithItsRemedy(CapturedOutput output) throws SQLException {
    Fence foreign = new Fence(applications.database(), Instances.GROUP, "elsewhere");
    foreign.createTable();
    foreign.claim(Long.MAX_VALUE / 2);

    applications.start("a", beans -> {});

    await()
        .atMost(Diary.TIMEOUT)
        .untilAsserted(() ->
            assertThat(output)
                .contains("another cluster", "delete the row 'reports' from baton_fence"));
  }
}
