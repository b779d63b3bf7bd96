package io.baton.agent.internal.runtime;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.Agent;
import java.io.File;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Starts the agent in class loaders that lack a class or resource, to simulate an incompatible
 * version of a library.
 */
class DependencyCheckTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "org.slf4j.LoggerFactory",
        "com.google.protobuf.RuntimeVersion",
        "io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup",
        "META-INF/services/io.grpc.LoadBalancerProvider",
      })
  void startupFailsIfADependencyIsMissing(String missing) throws Exception {
    try (URLClassLoader loader = new IncompleteClassLoader(missing)) {
      Runnable start =
          (Runnable) loader.loadClass(Start.class.getName()).getDeclaredConstructor().newInstance();
      assertThatThrownBy(start::run)
          .isInstanceOf(IllegalStateException.class)
          .hasMessageStartingWith("the agent cannot use its dependencies: ")
          .hasMessageContaining(missing.substring(missing.lastIndexOf('/') + 1, missing.length()));
    }
  }

  /** Starts and closes an agent inside the class loader under test. */
  public static final class Start implements Runnable {
    @Override
    public void run() {
      Agent.builder().endpoints("localhost:1").group("g").member("m").start().close();
    }
  }

  /** A class loader with the JDK and this test's class path, except for one class or resource. */
  private static final class IncompleteClassLoader extends URLClassLoader {
    private final String missing;

    IncompleteClassLoader(String missing) throws MalformedURLException {
      super(classPath(), ClassLoader.getPlatformClassLoader());
      this.missing = missing;
    }

    private static URL[] classPath() throws MalformedURLException {
      List<URL> urls = new ArrayList<>();
      for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
        urls.add(new File(entry).toURI().toURL());
      }
      return urls.toArray(URL[]::new);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      if (name.equals(missing)) {
        throw new ClassNotFoundException(name);
      }
      return super.findClass(name);
    }

    @Override
    public Enumeration<URL> findResources(String name) throws IOException {
      return name.equals(missing) ? Collections.emptyEnumeration() : super.findResources(name);
    }
  }
}
