package io.baton.spring.internal.listeners;

import io.baton.spring.internal.ConfigurationException;
import java.lang.reflect.Field;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/**
 * Accesses the state of Spring's messaging classes that has no public accessor.
 *
 * <p>Proxying the factories instead would change their types. A missing field fails at startup, so
 * run {@code scripts/prove soak frameworks} after upgrading Spring.
 */
final class PrivateFields {
  private PrivateFields() {}

  /** Returns the value of a field, if the target has that field and it is not null. */
  static Optional<Object> find(Object target, String name) {
    return ReflectionUtils.findField(target.getClass(), name) == null
        ? Optional.empty()
        : Optional.ofNullable(get(target, name));
  }

  /** Returns the value of a field that must exist. */
  static @Nullable Object get(Object target, String name) {
    return ReflectionUtils.getField(field(target, name), target);
  }

  static void set(Object target, String name, Object value) {
    ReflectionUtils.setField(field(target, name), target, value);
  }

  private static Field field(Object target, String name) {
    Field field = ReflectionUtils.findField(target.getClass(), name);
    if (field == null) {
      throw new ConfigurationException(
          target.getClass().getName(),
          "has no field \"" + name + "\", which Baton needs to guard message listeners",
          "Use the version of this library that Spring Boot manages, or upgrade Baton.");
    }
    ReflectionUtils.makeAccessible(field);
    return field;
  }
}
