package io.baton.spring.internal.proxy;

import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.util.ReflectionUtils;

/** Decides whether a bean keeps working if it is replaced with a subclass proxy. */
public final class ProxyObstacles {
  private static final List<Class<? extends Annotation>> CALLED_BY_SPRING =
      List.of(Scheduled.class, Schedules.class, EventListener.class);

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
    return hierarchy(type)
        .flatMap(each -> Stream.of(each.getDeclaredMethods()))
        .filter(ProxyObstacles::wouldMissTheBean)
        .map(
            method -> "Spring calls the method " + method.getName() + ", which is private or final")
        .findFirst();
  }

  /** Spring calls these methods on the proxy, which cannot pass such a call on to the bean. */
  private static boolean wouldMissTheBean(Method method) {
    int modifiers = method.getModifiers();
    return !Modifier.isStatic(modifiers)
        && (Modifier.isPrivate(modifiers) || Modifier.isFinal(modifiers))
        && CALLED_BY_SPRING.stream()
            .anyMatch(each -> AnnotatedElementUtils.hasAnnotation(method, each));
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
