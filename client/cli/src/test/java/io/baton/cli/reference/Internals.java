package io.baton.cli.reference;

import java.lang.reflect.Field;
import java.lang.reflect.Method;

/** Reads package-private members, so that they need not become public for the reference pages. */
final class Internals {
  private Internals() {}

  static Class<?> type(String name) {
    try {
      return Class.forName(name);
    } catch (ClassNotFoundException e) {
      throw new LinkageError("cannot find " + name, e);
    }
  }

  /** Returns the value of a static field. */
  static Object constant(Class<?> type, String name) {
    try {
      Field field = type.getDeclaredField(name);
      field.setAccessible(true);
      return field.get(null);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("cannot read " + type.getName() + "." + name, e);
    }
  }

  /** Calls a method that has no parameters, and returns its result. */
  static Object call(Object target, String name) {
    try {
      Method method = target.getClass().getDeclaredMethod(name);
      method.setAccessible(true);
      return method.invoke(target);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("cannot call " + target.getClass().getName() + "." + name, e);
    }
  }
}
