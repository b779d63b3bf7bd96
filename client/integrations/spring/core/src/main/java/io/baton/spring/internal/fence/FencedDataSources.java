package io.baton.spring.internal.fence;

import io.baton.fence.internal.FenceLock;
import io.baton.fence.internal.FencedTransaction;
import io.baton.spring.internal.ConfigurationException;
import io.baton.spring.internal.ConfiguredGroups;
import io.baton.spring.internal.FenceScope;
import java.lang.reflect.Modifier;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.PriorityOrdered;

/**
 * Replaces the {@linkplain DataSourceSelection selected} {@code DataSource} beans with proxies that
 * hand out fenced connections. A proxy keeps the bean's class if it can, because applications
 * inject types such as {@code HikariDataSource}.
 */
final class FencedDataSources implements BeanPostProcessor, PriorityOrdered {
  private final ConfigurableListableBeanFactory beans;
  private final DataSourceSelection selection;
  private final Supplier<ConfiguredGroups> groups;
  private final boolean createTable;
  private final Map<String, DatabaseFences> wrapped = new ConcurrentHashMap<>();
  private final Map<DataSource, String> proxies = new ConcurrentHashMap<>();

  /** The beans behind another fenced one, such as a router's targets. Their proxies do nothing. */
  private final Set<String> covered = ConcurrentHashMap.newKeySet();

  FencedDataSources(
      ConfigurableListableBeanFactory beans,
      DataSourceSelection selection,
      Supplier<ConfiguredGroups> groups,
      boolean createTable) {
    this.beans = beans;
    this.selection = selection;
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
    if (!(bean instanceof DataSource database) || !selection.names().contains(name)) {
      return bean;
    }
    DatabaseFences fences = new DatabaseFences(name, database, groups, createTable);
    wrapped.put(name, fences);
    proxies.forEach(
        (inner, innerName) -> {
          if (List.of(beans.getDependenciesForBean(name)).contains(innerName)
              || RoutedTargets.includes(database, inner)) {
            covered.add(innerName);
          }
        });
    ProxyFactory factory = new ProxyFactory(bean);
    factory.setProxyTargetClass(!Modifier.isFinal(bean.getClass().getModifiers()));
    MethodInterceptor fencing =
        call ->
            call.getMethod().getReturnType() == Connection.class && !covered.contains(name)
                ? fencedConnection(call, fences)
                : call.proceed();
    factory.addAdvice(fencing);
    DataSource proxy = (DataSource) factory.getProxy(beans.getBeanClassLoader());
    proxies.put(proxy, name);
    return proxy;
  }

  private static @Nullable Object fencedConnection(MethodInvocation call, DatabaseFences fences)
      throws Throwable {
    // The claim comes first, so that it needs no second connection, and precedes any snapshot.
    fences.claimUnlessClaimed(FenceScope.allTokens());
    Supplier<List<FenceLock>> locks =
        () ->
            FenceScope.allTokens().stream()
                .<FenceLock>map(token -> new GrantLock(fences, token))
                .toList();
    return call.proceed() instanceof Connection connection
        ? new FencedTransaction(connection, locks).connection()
        : null;
  }

  /**
   * Returns the fences of all selected data sources. Lazy data sources are created by this call.
   */
  List<DatabaseFences> all() {
    List<String> names = selection.names();
    names.forEach(this::requireWrapped);
    return names.stream().filter(name -> !covered.contains(name)).map(wrapped::get).toList();
  }

  private void requireWrapped(String name) {
    selection.requireDataSource(name);
    if (!wrapped.containsKey(name)) {
      throw new ConfigurationException(
          "baton.fence.enabled",
          "the DataSource bean \"" + name + "\" was created outside of Spring's post-processing",
          "Declare it with a @Bean method in this application context." + JdbcFencing.OPT_OUT);
    }
  }

  DataSourceSelection selection() {
    return selection;
  }
}
