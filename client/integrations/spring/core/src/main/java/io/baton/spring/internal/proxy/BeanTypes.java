package io.baton.spring.internal.proxy;

import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/** Finds the classes of an application's beans, without creating those that are lazy or scoped. */
public final class BeanTypes {
  private BeanTypes() {}

  /**
   * Returns the classes by bean name. A bean that does not exist yet has its declared type. A bean
   * behind a scoped proxy is listed under the name of the proxy's target.
   */
  public static Map<String, Class<?>> of(ConfigurableListableBeanFactory beans) {
    Map<String, Class<?>> types = new LinkedHashMap<>();
    for (String name : beans.getBeanNamesForType(Object.class)) {
      Object singleton = beans.getSingleton(name);
      Class<?> type =
          singleton != null && AopUtils.isAopProxy(singleton) && !(singleton instanceof FactoryBean)
              ? behindProxy(singleton)
              : AutoProxyUtils.determineTargetClass(beans, name);
      if (type != null && !beans.containsBeanDefinition(ScopedProxyUtils.getTargetBeanName(name))) {
        types.put(name, ClassUtils.getUserClass(type));
      }
    }
    return types;
  }

  /** Returns the application's class of a bean, which may be a proxy. */
  public static Class<?> behindProxy(Object bean) {
    return ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(bean));
  }
}
