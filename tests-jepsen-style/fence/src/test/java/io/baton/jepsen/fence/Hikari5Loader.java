package io.baton.jepsen.fence;

import io.baton.testing.MavenJars;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Loads HikariCP 5, although the class path has a newer version. */
final class Hikari5Loader extends URLClassLoader {
  static final ClassLoader INSTANCE = new Hikari5Loader();

  private Hikari5Loader() {
    super(new URL[] {jar()}, Hikari5Loader.class.getClassLoader());
  }

  private static URL jar() {
    try (DirectoryStream<Path> jars =
        Files.newDirectoryStream(MavenJars.HIKARI_5.directory(), "HikariCP-*.jar")) {
      return jars.iterator().next().toUri().toURL();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    if (!name.startsWith("com.zaxxer.hikari.")) {
      return super.loadClass(name, resolve);
    }
    Class<?> loaded = findLoadedClass(name);
    return loaded != null ? loaded : findClass(name);
  }
}
