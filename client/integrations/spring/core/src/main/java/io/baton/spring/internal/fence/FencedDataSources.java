package io.baton.spring.internal.fence;

import io.baton.spring.internal.ConfigurationException;
import io.baton.spring.internal.ConfiguredGroups;
import io.baton.spring.internal.FenceScope;
import java.lang.reflect.Modifier;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.PriorityOrdered;

/**
 * Replaces the selected {@code DataSource} beans with proxies that hand out {@linkplain
 * FencedConnection fenced connections}. A proxy keeps the bean's class if it can, because
 * applications inject types such as {@code HikariDataSource}.
 */
final class FencedDataSources implements BeanPostProcessor, PriorityOrdered {
  private static final String PROPERTY = "baton.fence.data-sources";

  private final ConfigurableListableBeanFactory beans;
  private final List<String> configured;
  private final Supplier<ConfiguredGroups> groups;
  private final boolean createTable;
  private final Map<String, DatabaseFences> wrapped = new ConcurrentHashMap<>();

  FencedDataSources(
      ConfigurableListableBeanFactory beans,
      List<String> configured,
      Supplier<ConfiguredGroups> groups,
      boolean createTable) {
    this.beans = beans;
    this.configured = configured;
    this.groups = groups;
    this.createTable = createTable;
  }

  /**
   * Orders this post-processor first, so that it also wraps a data source that another
   * post-processor depends on.
   */
  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE + 10;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (!(bean instanceof DataSource database) || !selected().contains(name)) {
      return bean;
    }
    DatabaseFences fences = new DatabaseFences(name, database, groups, createTable);
    wrapped.put(name, fences);
    ProxyFactory proxy = new ProxyFactory(bean);
    proxy.setProxyTargetClass(!Modifier.isFinal(bean.getClass().getModifiers()));
    MethodInterceptor fencing =
        call -> {
          if (call.getMethod().getReturnType() == Connection.class) {
            fences.claimInAddedTargets(FenceScope.tokens());
          }
          Object result = call.proceed();
          return result instanceof Connection connection
              ? FencedConnection.wrap(connection, fences)
              : result;
        };
    proxy.addAdvice(fencing);
    return proxy.getProxy(beans.getBeanClassLoader());
  }

  /**
   * Returns the fences of all selected data sources. Lazy data sources are created by this call.
   */
  List<DatabaseFences> all() {
    List<DatabaseFences> all = new ArrayList<>();
    for (String name : selected()) {
      if (!beans.containsBean(name) || !(beans.getBean(name) instanceof DataSource)) {
        throw new ConfigurationException(
            PROPERTY,
            "there is no DataSource bean \"" + name + "\"",
            "Choose from " + names() + ".");
      }
      DatabaseFences fences = wrapped.get(name);
      if (fences == null) {
        throw new ConfigurationException(
            "baton.fence.enabled",
            "the DataSource bean \"" + name + "\" was created outside of Spring's post-processing",
            "Declare it with a @Bean method in this application context.");
      }
      all.add(fences);
    }
    return all;
  }

  private List<String> selected() {
    if (!configured.isEmpty()) {
      return configured;
    }
    List<String> names = names();
    if (names.isEmpty()) {
      throw new ConfigurationException(
          "baton.fence.enabled",
          "is true, but the application has no DataSource bean",
          "Configure spring.datasource.url, or remove the property.");
    }
    List<String> chosen =
        names.size() == 1 ? names : names.stream().filter(this::isPrimary).toList();
    if (chosen.size() != 1) {
      throw new ConfigurationException(
          PROPERTY,
          "is not set, and none of the DataSource beans " + names + " is the primary one",
          "Set it to the names of those that guarded methods write to.");
    }
    return chosen;
  }

  private List<String> names() {
    return Stream.of(beans.getBeanNamesForType(DataSource.class, true, false))
        .filter(name -> !ScopedProxyUtils.isScopedTarget(name))
        .toList();
  }

  private boolean isPrimary(String name) {
    return beans.containsBeanDefinition(name) && beans.getBeanDefinition(name).isPrimary();
  }
}
