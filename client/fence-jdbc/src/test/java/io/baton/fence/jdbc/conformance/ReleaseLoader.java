package io.baton.fence.jdbc.conformance;

import io.baton.fence.jdbc.FencedWork;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;

/**
 * Loads the JDBC fence from the jar of release 0.2.0. The exception and the work's interface come
 * from this version, so that tests need only one of each.
 */
final class ReleaseLoader extends URLClassLoader {
  /** The default is the recorded API jar, which has the release's complete classes. */
  private static final Path JAR =
      Path.of(System.getProperty("fence.released.jar", "src/released/api-0.2.0.jar"));

  ReleaseLoader() {
    super(new URL[] {url()}, ReleaseLoader.class.getClassLoader());
  }

  private static URL url() {
    try {
      return JAR.toRealPath().toUri().toURL();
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
