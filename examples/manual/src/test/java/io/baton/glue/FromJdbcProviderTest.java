package io.baton.glue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.Locks;
import io.baton.agent.lock.LocksUnavailableException;
import io.baton.shedlock.BatonLockProvider;
import io.baton.spring.BatonAutoConfiguration;
import io.baton.testkit.BatonExtension;
import io.baton.testkit.TestCluster;
import io.baton.testkit.TestGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Verifies that two instances of a service behave the same before and after ShedLock's JDBC {@code
 * LockProvider} bean is replaced with Baton's.
 */
@ExtendWith(BatonExtension.class)
@Tag("slow")
final class FromJdbcProviderTest {
  private final DataSource database =
      new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
  private final List<String> senders = new ArrayList<>();

  @EnableSchedulerLock(defaultLockAtMostFor = "2h")
  static class Service {
    private final Report report;

    Service(Report report) {
      this.report = report;
    }

    @SchedulerLock(name = "TaskScheduler_dailyReport", lockAtLeastFor = "1h")
    public void send() {
      report.send();
    }
  }

  static final class Before {
    @Bean
    LockProvider lockProvider(DataSource database) {
      return new JdbcTemplateLockProvider(database);
    }
  }

  static final class After {
    @Bean
    LockProvider lockProvider(Locks locks) {
      return new BatonLockProvider(locks);
    }
  }

  @Test
  void onlyOneInstanceSendsWithTheJdbcProvider(TestCluster cluster) {
    new JdbcTemplate(database)
        .execute(
            "create table shedlock (name varchar(64) primary key, lock_until timestamp(3),"
                + " locked_at timestamp(3), locked_by varchar(255))");

    assertOnlyOneInstanceSends(cluster, Before.class);
  }

  @Test
  void onlyOneInstanceSendsWithTheBatonProvider(TestCluster cluster) {
    assertOnlyOneInstanceSends(cluster, After.class);
  }

  private void assertOnlyOneInstanceSends(TestCluster cluster, Class<?> provider) {
    cluster.createGroup("jobs", TestGroup.allActive());
    try (var a = startInstance(cluster, "a", provider);
        var b = startInstance(cluster, "b", provider)) {
      a.getBean(Service.class).send();
      b.getBean(Service.class).send();
    }

    assertThat(senders).containsExactly("a");
  }

  private AnnotationConfigApplicationContext startInstance(
      TestCluster cluster, String member, Class<?> provider) {
    var context = new AnnotationConfigApplicationContext();
    Map<String, Object> properties =
        Map.of(
            "baton.endpoints", cluster.endpoint(), "baton.group", "jobs", "baton.member", member);
    context
        .getEnvironment()
        .getPropertySources()
        .addFirst(new MapPropertySource("own", properties));
    context.registerBean(DataSource.class, () -> database);
    context.registerBean(Report.class, () -> () -> senders.add(member));
    context.register(Service.class, provider, BatonAutoConfiguration.class);
    context.refresh();
    awaitCoordinators(context.getBean(Locks.class), member);
    return context;
  }

  /** On a slow machine, an agent's first request can take longer than a lock request waits. */
  private static void awaitCoordinators(Locks locks, String member) {
    await()
        .atMost(Duration.ofMinutes(2))
        .ignoreException(LocksUnavailableException.class)
        .untilAsserted(
            () -> locks.tryLock("first-request-of-" + member).ifPresent(HeldLock::close));
  }
}
