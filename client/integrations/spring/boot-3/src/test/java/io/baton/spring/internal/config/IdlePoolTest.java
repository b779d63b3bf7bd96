package io.baton.spring.internal.config;

import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.baton.spring.SwitchableDatabase;
import java.sql.Connection;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.boot.jdbc.metadata.HikariDataSourcePoolMetadata;

/** Tests that Boot's view of a pool shows an outage before the pool's timeout does. */
final class IdlePoolTest {
  @Test
  void aPoolThatMakesTheProbeWaitFailsOnlyIfNoConnectionIsInUse() throws Exception {
    DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
    DatabaseCheck check = new DatabaseCheck(beans, Duration.ZERO);
    SwitchableDatabase database = new SwitchableDatabase();
    try (HikariDataSource pool = new HikariDataSource()) {
      pool.setDataSource(database);
      pool.setMaximumPoolSize(1);
      beans.registerSingleton("orders", pool);
      DataSourcePoolMetadataProvider metadata = _ -> new HikariDataSourcePoolMetadata(pool);
      beans.registerSingleton("metadata", metadata);

      try (Connection busy = pool.getConnection()) {
        check.run();
        await().until(() -> pool.getHikariPoolMXBean().getThreadsAwaitingConnection() == 1);
        check.run();

        database.stop();
        pool.evictConnection(busy);
        await().until(() -> catchThrowable(check::run) != null);

        database.start();
        await().until(() -> catchThrowable(check::run) == null);
      }
    }
  }
}
