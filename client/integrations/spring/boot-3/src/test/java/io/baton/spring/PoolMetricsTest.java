package io.baton.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Tier;
import io.micrometer.core.instrument.MeterRegistry;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.jdbc.metadata.DataSourcePoolMetadataProvidersConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;

/** The fence's proxy does not hide the connection pool from Actuator. */
@Tag(Tier.SLOW)
final class PoolMetricsTest {
  @Import(DataSourcePoolMetadataProvidersConfiguration.class)
  static class Pools {
    /** Starts the pool, as JPA does. Boot has no gauges for one that has not started. */
    Pools(DataSource database) throws SQLException {
      database.getConnection().close();
    }
  }

  @Test
  void thePoolsGaugesExistWithTheFence() {
    try (FencedApplications applications = new FencedApplications("jdbc:h2:mem:pool-metrics")) {
      ApplicationContext a = applications.start("a", beans -> beans.registerBean(Pools.class));

      assertThat(a.getBean(MeterRegistry.class).find("jdbc.connections.idle").gauge()).isNotNull();
    }
  }
}
