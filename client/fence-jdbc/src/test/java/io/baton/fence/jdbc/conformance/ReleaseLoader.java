package io.baton.fence.jdbc.conformance;

import io.baton.fence.jdbc.FencedWork;
import io.baton.testing.Release;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;

/**
 * Loads the JDBC fence from the build of the last release. The exception and the work's interface
 * come from this version, so that tests need only one of each.
 */
final class ReleaseLoader extends URLClassLoader {
  ReleaseLoader() {
    super(new URL[] {classes()}, ReleaseLoader.class.getClassLoader());
  }

  private static URL classes() {
    Path classes = Release.V0_6_0.sources().resolve("client/fence-jdbc/target/classes");
    try {
      return classes.toRealPath().toUri().toURL();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    if (!name.startsWith("io.baton.fence.jdbc.") || name.equals(FencedWork.class.getName())) {
      return super.loadClass(name, resolve);
    }
    Class<?> loaded = findLoadedClass(name);
    return loaded != null ? loaded : findClass(name);
  }
}
