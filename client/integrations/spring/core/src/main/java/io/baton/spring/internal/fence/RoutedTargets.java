package io.baton.spring.internal.fence;

import io.baton.spring.internal.ConfigurationException;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Finds the databases behind a routing data source. Each has a fence table of its own. */
final class RoutedTargets {
  private static final boolean SPRING_JDBC =
      ClassUtils.isPresent(
          "org.springframework.jdbc.datasource.DelegatingDataSource",
          RoutedTargets.class.getClassLoader());

  private RoutedTargets() {}

  /**
   * Returns the present targets with names for messages, or the bean itself if it does not route.
   */
  static Map<DataSource, String> of(String beanName, DataSource bean) {
    Map<DataSource, String> targets = new HashMap<>();
    if (SPRING_JDBC) {
      Router.collect(beanName, bean, targets);
    } else {
      targets.put(bean, beanName);
    }
    return targets;
  }

  /** Returns whether the bean has known targets, and each of them passes the test. */
  static boolean allMatch(DataSource bean, Predicate<DataSource> test) {
    try {
      Set<DataSource> targets = of("", bean).keySet();
      return !targets.isEmpty() && targets.stream().allMatch(test);
    } catch (ConfigurationException unlisted) {
      return false;
    }
  }

  /** This class is loaded only if spring-jdbc is present. */
  private static final class Router {
    static void collect(String name, DataSource source, Map<DataSource, String> targets) {
      AbstractRoutingDataSource router = behind(source);
      if (router == null) {
        targets.putIfAbsent(source, name);
        return;
      }
      requireListedTargets(name, router);
      router
          .getResolvedDataSources()
          .forEach((key, target) -> collect(name + "[" + key + "]", target, targets));
      DataSource fallback = router.getResolvedDefaultDataSource();
      if (fallback != null) {
        collect(name + "[default]", fallback, targets);
      }
    }

    /** Looks through wrappers, such as a lazy proxy or a statement logger. */
    private static @Nullable AbstractRoutingDataSource behind(DataSource source) {
      if (source instanceof AbstractRoutingDataSource router) {
        return router;
      }
      try {
        return source.isWrapperFor(AbstractRoutingDataSource.class)
            ? source.unwrap(AbstractRoutingDataSource.class)
            : null;
      } catch (SQLException | UnsupportedOperationException opaque) {
        return null;
      }
    }

    private static void requireListedTargets(String name, AbstractRoutingDataSource router) {
      Method choice =
          ReflectionUtils.findMethod(
              AopProxyUtils.ultimateTargetClass(router), "determineTargetDataSource");
      if (Objects.requireNonNull(choice).getDeclaringClass() != AbstractRoutingDataSource.class) {
        throw new ConfigurationException(
            "baton.fence.enabled",
            "the DataSource "
                + name
                + " overrides determineTargetDataSource, so its databases are unknown, and cannot all be fenced",
            "List them with setTargetDataSources, and choose one in determineCurrentLookupKey."
                + JdbcFencing.OPT_OUT);
      }
    }
  }
}
