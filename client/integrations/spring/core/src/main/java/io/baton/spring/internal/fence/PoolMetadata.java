package io.baton.spring.internal.fence;

import javax.sql.DataSource;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;

/**
 * Shows Boot the connection pool behind a fenced data source. Its metrics read the pool's fields,
 * which a proxy lacks.
 */
final class PoolMetadata implements BeanPostProcessor {
  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    // Others may inject a provider by its class, unless that is a lambda's, as with Boot's own.
    if (bean instanceof DataSourcePoolMetadataProvider provider && bean.getClass().isSynthetic()) {
      return (DataSourcePoolMetadataProvider)
          source -> provider.getDataSourcePoolMetadata(poolOf(source));
    }
    return bean;
  }

  private static DataSource poolOf(DataSource source) {
    return DatabaseFences.behind(source).map(fences -> poolOf(fences.database())).orElse(source);
  }
}
