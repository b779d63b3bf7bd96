package io.baton.spring.internal.fence;

import io.baton.spring.internal.ConfigurationException;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Decides which {@code DataSource} beans are fenced. It reads the properties at run time, because
 * ahead-of-time processing would evaluate a bean's condition with those of the build.
 *
 * <p>The epochs of local mode and of the test kit are unrelated to a cluster's, so they must not be
 * compared with, or written to, a table that others use. Local mode has no fence, and a test with a
 * bean of the test kit has one only if it asks for it.
 */
final class DataSourceSelection {
  private static final String PROPERTY = "baton.fence.data-sources";
  private static final List<String> TEST_KIT =
      List.of("io.baton.testkit.TestCluster", "io.baton.testkit.FakeAgent");

  private final ConfigurableListableBeanFactory beans;
  private final @Nullable Boolean enabled;
  private final boolean local;
  private final List<String> listed;

  DataSourceSelection(ConfigurableListableBeanFactory beans, Environment environment) {
    Binder binder = Binder.get(environment);
    this.beans = beans;
    this.enabled = binder.bind("baton.fence.enabled", Boolean.class).orElse(null);
    this.local = binder.bind("baton.local", Boolean.class).orElse(false);
    this.listed = binder.bind(PROPERTY, Bindable.listOf(String.class)).orElse(List.of());
  }

  /** Returns whether the application has asked for the fence, so that it is needed in any case. */
  boolean isRequested() {
    return !local && Boolean.TRUE.equals(enabled);
  }

  private boolean isOn() {
    return !local && (enabled == null ? !hasTestKitBean() : enabled);
  }

  /** Returns whether every data source of the application is to be fenced. */
  boolean includesAll() {
    return listed.isEmpty() && isOn();
  }

  /** Returns the names of the beans to fence. */
  List<String> names() {
    if (!isOn()) {
      return List.of();
    }
    List<String> names = listed.isEmpty() ? dataSources() : listed;
    if (names.isEmpty() && isRequested()) {
      throw new ConfigurationException(
          "baton.fence.enabled",
          "is true, but the application has no DataSource bean",
          "Configure spring.datasource.url, or remove the property.");
    }
    return names;
  }

  /** Returns whether the application has listed the bean, or made it the primary one. */
  boolean isChosen(String name) {
    return listed.contains(name)
        || (beans.containsBeanDefinition(name) && beans.getBeanDefinition(name).isPrimary());
  }

  /** Creates the bean if it is lazy, and throws unless it is a data source. */
  void requireDataSource(String name) {
    if (!beans.containsBean(name) || !(beans.getBean(name) instanceof DataSource)) {
      throw new ConfigurationException(
          PROPERTY,
          "there is no DataSource bean \"" + name + "\"",
          "Choose from " + dataSources() + ".");
    }
  }

  private List<String> dataSources() {
    return Stream.of(beans.getBeanNamesForType(DataSource.class, true, false))
        .filter(name ->
            !ScopedProxyUtils.isScopedTarget(name)
                && !(beans.containsBeanDefinition(name) && beans.isPrototype(name)))
        .toList();
  }

  private boolean hasTestKitBean() {
    ClassLoader loader = beans.getBeanClassLoader();
    return TEST_KIT.stream()
        .filter(type -> ClassUtils.isPresent(type, loader))
        .map(type -> ClassUtils.resolveClassName(type, loader))
        .anyMatch(type -> beans.getBeanNamesForType(type, true, false).length > 0);
  }
}
