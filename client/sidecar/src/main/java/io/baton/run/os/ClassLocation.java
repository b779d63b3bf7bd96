package io.baton.run.os;

import java.net.URISyntaxException;
import java.nio.file.Path;

/** Finds the jar or directory from which a class was loaded. */
public final class ClassLocation {
  private ClassLocation() {}

  /** Returns the class path entry that holds the class. */
  public static Path of(Class<?> type) {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException("cannot locate " + type.getName(), e);
    }
  }
}
