package io.baton.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.testing.Tier;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Tests the migration from ShedLock's JDBC provider, with the lock table in H2. An old instance
 * holds its lock until the instance is stopped.
 */
@Tag(Tier.SLOW)
final class FromShedLockTest extends MigrationTrial {
  private static final String NAME = "Reports_send";

  private final JdbcTemplate database =
      new JdbcTemplate(
          new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1"));

  @BeforeEach
  void createTable() {
    database.execute(
        "create table shedlock (name varchar(64) primary key, lock_until timestamp(3),"
            + " locked_at timestamp(3), locked_by varchar(255))");
  }

  private ExtensibleLockProvider provider(String id) {
    return new JdbcTemplateLockProvider(
        JdbcTemplateLockProvider.Configuration.builder()
            .withJdbcTemplate(database)
            .withLockedByValue(id)
            .build());
  }

  @Override
  AutoCloseable startOld(String id) {
    LockProvider provider = provider(id);
    CountDownLatch stopped = new CountDownLatch(1);
    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    var _ =
        timer.scheduleWithFixedDelay(
            () -> run(id, provider, stopped), 0, 50, TimeUnit.MILLISECONDS);
    return () -> {
      timer.shutdown();
      stopped.countDown();
      boolean ignored = timer.awaitTermination(1, TimeUnit.MINUTES);
    };
  }

  private void run(String id, LockProvider provider, CountDownLatch stopped) {
    provider
        .lock(new LockConfiguration(Instant.now(), NAME, Duration.ofHours(1), Duration.ZERO))
        .ifPresent(lock -> {
          work.begin(id);
          try {
            stopped.await();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
          work.end(id);
          lock.unlock();
        });
  }

  @Override
  OldElection election(String id) {
    return new ShedLockElection(provider(id), List.of(NAME), Duration.ofSeconds(6));
  }

  @Test
  void aBridgeThatWaitsForOneLockReleasesTheOthers() throws Exception {
    Duration hour = Duration.ofHours(1);
    LockProvider old = provider("old");
    assertThat(old.lock(new LockConfiguration(Instant.now(), "busy", hour, hour))).isPresent();

    var candidacy = new ShedLockElection(provider("new"), List.of(NAME, "busy"), hour).enter();

    try {
      await()
          .atMost(Duration.ofSeconds(30))
          .until(() -> database.queryForList("select name from shedlock").size() == 2);
      await()
          .atMost(Duration.ofSeconds(30))
          .until(
              () -> old.lock(new LockConfiguration(Instant.now(), NAME, hour, hour)).isPresent());
      assertThat(candidacy.leads()).isFalse();
    } finally {
      candidacy.withdraw();
    }
  }
}
