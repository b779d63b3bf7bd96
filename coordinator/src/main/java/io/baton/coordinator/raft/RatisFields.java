package io.baton.coordinator.raft;

import java.lang.reflect.Field;

/** Accesses private fields of Ratis for which it has no API. */
final class RatisFields {
  private RatisFields() {}

  static <T> T get(Object owner, String name, Class<T> type) {
    try {
      return type.cast(field(owner, name).get(owner));
    } catch (ReflectiveOperationException e) {
      throw inaccessible(owner, name, e);
    }
  }

  static void set(Object owner, String name, Object value) {
    try {
      field(owner, name).set(owner, value);
    } catch (ReflectiveOperationException e) {
      throw inaccessible(owner, name, e);
    }
  }

  private static Field field(Object owner, String name) throws NoSuchFieldException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  private static IllegalStateException inaccessible(Object owner, String name, Exception cause) {
    return new IllegalStateException(
        "cannot access %s.%s; this version of Ratis or Java is not supported"
            .formatted(owner.getClass().getName(), name),
        cause);
  }
}
