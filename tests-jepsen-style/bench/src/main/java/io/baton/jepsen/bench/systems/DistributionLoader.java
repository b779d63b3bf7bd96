package io.baton.jepsen.bench.systems;

import io.baton.jepsen.bench.LockService;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Runs the lock benchmark's clients on the agent of a distribution, which may be an older one. */
final class DistributionLoader extends URLClassLoader {
  private DistributionLoader(Path home) throws IOException {
    super(classPath(home), getPlatformClassLoader());
  }

  static LockService locks(Path home, List<String> endpoints, String group, int clients) {
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    try {
      ClassLoader loader = new DistributionLoader(home);
      Thread.currentThread().setContextClassLoader(loader);
      return (LockService)
          loader
              .loadClass(BatonLocks.class.getName())
              .getConstructor(List.class, String.class, int.class)
              .newInstance(endpoints, group, clients);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("cannot start the agent of " + home, e);
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }

  private static URL[] classPath(Path home) throws IOException {
    List<URL> urls = new ArrayList<>();
    try (Stream<Path> files = Files.list(home.resolve("lib"))) {
      for (Path jar : files.filter(file -> file.toString().endsWith(".jar")).sorted().toList()) {
        urls.add(jar.toUri().toURL());
      }
    }
    urls.add(BatonLocks.class.getProtectionDomain().getCodeSource().getLocation());
    return urls.toArray(URL[]::new);
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    return name.equals(LockService.class.getName()) ? LockService.class : super.findClass(name);
  }
}
