package io.baton.coordinator.raft.tuning;

import java.lang.reflect.Field;

/** Accesses private fields of Ratis for which it has no API. */
public final class RatisFields {
  private RatisFields() {}

  /** Reads a field that the owner declares or inherits. */
  public static <T> T get(Object owner, String name, Class<T> type) {
    try {
      return type.cast(field(owner, name).get(owner));
    } catch (ReflectiveOperationException e) {
      throw inaccessible(owner, name, e);
    }
  }

  /** Replaces the value of a field, even of a final one. */
  public static void set(Object owner, String name, Object value) {
    try {
      field(owner, name).set(owner, value);
    } catch (ReflectiveOperationException e) {
      throw inaccessible(owner, name, e);
    }
  }

  private static Field field(Object owner, String name) throws NoSuchFieldException {
    for (Class<?> type = owner.getClass(); type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (field.getName().equals(name)) {
          field.setAccessible(true);
          return field;
        }
      }
    }
    throw new NoSuchFieldException(name);
  }

  private static IllegalStateException inaccessible(Object owner, String name, Exception cause) {
    return new IllegalStateException(
        "cannot access %s.%s; this version of Ratis or Java is not supported"
            .formatted(owner.getClass().getName(), name),
        cause);
  }
}
