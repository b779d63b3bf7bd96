package io.baton.fence.jdbc.conformance;

import io.baton.fence.jdbc.FencedWork;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;

/**
 * Loads the JDBC fence from the recorded jar of a release, which has its complete classes. The
 * exception and the work's interface come from this version, so that tests need only one of each.
 */
final class ReleaseLoader extends URLClassLoader {
  /** Takes the version of a recorded release, or the path of any other jar of the fence. */
  ReleaseLoader(String version) {
    super(new URL[] {url(version)}, ReleaseLoader.class.getClassLoader());
  }

  private static URL url(String version) {
    String jar = version.endsWith(".jar") ? version : "src/released/api-" + version + ".jar";
    try {
      return Path.of(jar).toRealPath().toUri().toURL();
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
