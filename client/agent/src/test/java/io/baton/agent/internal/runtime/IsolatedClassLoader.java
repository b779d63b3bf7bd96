package io.baton.agent.internal.runtime;

import java.io.File;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.Enumeration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads a second copy of the test class path, from which classes and resources can be hidden.
 *
 * <p>Use {@link #call} to run the loaded code. Its background threads are expected to fail, and
 * some, such as Netty's, outlive the test. Their errors must not reach the JVM's default handler,
 * where Awaitility would report them as a failure of whichever test runs next.
 */
final class IsolatedClassLoader extends URLClassLoader {
  private static final Logger LOG = LoggerFactory.getLogger(IsolatedClassLoader.class);

  private final ThreadGroup threads =
      new ThreadGroup("isolated") {
        @Override
        public void uncaughtException(Thread thread, Throwable error) {
          LOG.debug("isolated thread {} failed", thread.getName(), error);
        }
      };
  private volatile Predicate<String> hidden = name -> false;

  IsolatedClassLoader() {
    super(
        Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(IsolatedClassLoader::url)
            .toArray(URL[]::new),
        ClassLoader.getPlatformClassLoader());
  }

  /** Sets the names of the classes and resources that cannot be loaded from now on. */
  void hide(Predicate<String> names) {
    hidden = names;
  }

  /** Runs a task in this loader's thread group, which the threads that it starts inherit. */
  <T> T call(Callable<T> task) throws ExecutionException, InterruptedException {
    FutureTask<T> result = new FutureTask<>(task);
    new Thread(threads, result, "isolated-call").start();
    return result.get();
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    if (hidden.test(name)) {
      throw new ClassNotFoundException(name);
    }
    return super.findClass(name);
  }

  @Override
  public @Nullable URL findResource(String name) {
    return hidden.test(name) ? null : super.findResource(name);
  }

  @Override
  public Enumeration<URL> findResources(String name) throws IOException {
    return hidden.test(name) ? Collections.emptyEnumeration() : super.findResources(name);
  }

  private static URL url(String entry) {
    try {
      return Path.of(entry).toUri().toURL();
    } catch (MalformedURLException e) {
      throw new IllegalArgumentException(entry, e);
    }
  }
}
