package io.baton.jepsen.fence;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.util.Properties;
import javax.sql.DataSource;
import org.apache.tomcat.jdbc.pool.PoolProperties;

/** A connection pool. */
enum Pool {
  /** Closes a connection after any {@link java.sql.SQLTimeoutException}. */
  HIKARI_5,
  HIKARI_7,
  /** Resets nothing when a connection is returned, and so hides nothing that the fence leaves. */
  TOMCAT;

  static final int SIZE = 3;

  /** A pool that is open. */
  record Open(DataSource source, AutoCloseable closer) {}

  Open open(Schema schema, Settings settings) throws Exception {
    return switch (this) {
      case HIKARI_5 -> hikari(Hikari5Loader.INSTANCE, schema, settings);
      case HIKARI_7 -> hikari(Pool.class.getClassLoader(), schema, settings);
      case TOMCAT -> tomcat(schema, settings);
    };
  }

  private static Open hikari(ClassLoader version, Schema schema, Settings settings)
      throws ReflectiveOperationException {
    Properties properties = new Properties();
    properties.setProperty("jdbcUrl", schema.url(settings.networkTimeout()));
    properties.setProperty("maximumPoolSize", Integer.toString(SIZE));
    properties.setProperty("autoCommit", Boolean.toString(settings.autoCommit()));
    settings
        .isolation(schema.database())
        .ifPresent(level ->
            properties.setProperty(
                "transactionIsolation",
                level == Connection.TRANSACTION_READ_COMMITTED
                    ? "TRANSACTION_READ_COMMITTED"
                    : "TRANSACTION_REPEATABLE_READ"));
    settings
        .initialSql(schema.database())
        .ifPresent(sql -> properties.setProperty("connectionInitSql", sql));
    Class<?> config = version.loadClass(HikariConfig.class.getName());
    Object pool =
        version
            .loadClass(HikariDataSource.class.getName())
            .getConstructor(config)
            .newInstance(config.getConstructor(Properties.class).newInstance(properties));
    return new Open((DataSource) pool, (AutoCloseable) pool);
  }

  private static Open tomcat(Schema schema, Settings settings) {
    PoolProperties properties = new PoolProperties();
    properties.setDriverClassName(schema.driver().className());
    properties.setUrl(schema.url(settings.networkTimeout()));
    properties.setUsername(schema.name());
    properties.setPassword("");
    properties.setInitialSize(SIZE);
    properties.setMinIdle(SIZE);
    properties.setMaxIdle(SIZE);
    properties.setMaxActive(SIZE);
    properties.setJmxEnabled(false);
    // Otherwise this pool would hand out terminated sessions again.
    properties.setTestOnBorrow(true);
    properties.setValidationInterval(0);
    properties.setDefaultAutoCommit(settings.autoCommit());
    settings.isolation(schema.database()).ifPresent(properties::setDefaultTransactionIsolation);
    settings.initialSql(schema.database()).ifPresent(properties::setInitSQL);
    var pool = new org.apache.tomcat.jdbc.pool.DataSource(properties);
    return new Open(pool, () -> pool.close(true));
  }
}
