package io.baton.spring.internal.proxy;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.util.ReflectionUtils;

/** Decides whether a bean keeps working if it is replaced with a subclass proxy. */
public final class ProxyObstacles {
  /**
   * The prefixes of annotations whose members Spring sets or calls on the bean behind the proxy.
   */
  private static final List<String> INJECTION =
      List.of(
          "org.springframework.beans.factory.annotation.",
          "jakarta.inject.",
          "jakarta.annotation.Resource",
          "jakarta.annotation.PostConstruct",
          "jakarta.annotation.PreDestroy",
          "jakarta.persistence.Persistence");

  private ProxyObstacles() {}

  /** Returns what a proxy would break, if anything. */
  public static Optional<String> find(Class<?> type) {
    if (Modifier.isFinal(type.getModifiers()) || type.isSealed()) {
      return Optional.of("its class is final or sealed");
    }
    if (Stream.of(type.getDeclaredConstructors())
        .allMatch(each -> each.isSynthetic() || Modifier.isPrivate(each.getModifiers()))) {
      return Optional.of("its class has only private constructors");
    }
    return Stream.concat(
            hierarchy(type)
                .flatMap(each -> Stream.of(each.getDeclaredMethods()))
                .filter(ProxyObstacles::wouldMissTheBean)
                .map(method -> "the method " + method.getName() + " is private, final or static"),
            fields(type)
                .filter(ProxyObstacles::wouldBeStale)
                .map(
                    field ->
                        "the field " + field.getName() + " is neither private, final nor injected"))
        .findFirst();
  }

  /** A framework may call a private method through the bean if it has an annotation. */
  private static boolean wouldMissTheBean(Method method) {
    int modifiers = method.getModifiers();
    if (Modifier.isStatic(modifiers)) {
      return AnnotatedElementUtils.hasAnnotation(method, Scheduled.class)
          || AnnotatedElementUtils.hasAnnotation(method, Schedules.class);
    }
    return Modifier.isPrivate(modifiers)
        ? method.getAnnotations().length > 0 && !isInjection(method)
        : Modifier.isFinal(modifiers);
  }

  private static boolean wouldBeStale(Field field) {
    int modifiers = field.getModifiers();
    return !Modifier.isPrivate(modifiers) && !Modifier.isFinal(modifiers) && !isInjection(field);
  }

  private static boolean isInjection(AnnotatedElement member) {
    return Stream.of(member.getAnnotations())
        .map(Annotation::annotationType)
        .anyMatch(type -> INJECTION.stream().anyMatch(type.getName()::startsWith));
  }

  /** Gives the proxy the bean's field values, because other code may read them directly. */
  public static void copyFields(Object bean, Object proxy) {
    fields(bean.getClass())
        .filter(field -> field.getDeclaringClass().isInstance(proxy) && field.trySetAccessible())
        .forEach(
            field -> ReflectionUtils.setField(field, proxy, ReflectionUtils.getField(field, bean)));
  }

  private static Stream<Field> fields(Class<?> type) {
    return hierarchy(type)
        .flatMap(each -> Stream.of(each.getDeclaredFields()))
        .filter(field -> !Modifier.isStatic(field.getModifiers()));
  }

  /** Returns the class and its superclasses, except for {@code Object}. */
  static Stream<Class<?>> hierarchy(Class<?> type) {
    return Stream.<Class<?>>iterate(
        type, each -> each != null && each != Object.class, Class::getSuperclass);
  }
}
