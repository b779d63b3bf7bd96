package io.baton.spring.internal.jobs;

import io.baton.spring.RunOnce;
import io.baton.spring.internal.proxy.BeanTypes;
import java.lang.reflect.Method;
import java.util.Map;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ConcurrentReferenceHashMap;

/** Finds the {@link RunOnce} methods of beans. Thread-safe. */
final class JobMethods {
  private static final Map<Class<?>, Map<Method, RunOnce>> FOUND =
      new ConcurrentReferenceHashMap<>();

  private JobMethods() {}

  /** Returns the bean's jobs. A scoped proxy has none, since they belong to the bean behind it. */
  static Map<Method, RunOnce> ofBean(Object bean) {
    return bean instanceof AopInfrastructureBean ? Map.of() : ofClass(BeanTypes.behindProxy(bean));
  }

  static Map<Method, RunOnce> ofClass(Class<?> type) {
    MethodIntrospector.MetadataLookup<RunOnce> lookup =
        method -> AnnotatedElementUtils.findMergedAnnotation(method, RunOnce.class);
    return AnnotationUtils.isCandidateClass(type, RunOnce.class)
        ? FOUND.computeIfAbsent(type, any -> MethodIntrospector.selectMethods(type, lookup))
        : Map.of();
  }
}
