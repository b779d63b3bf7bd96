package io.baton.agent.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.NotActiveException;
import io.baton.agent.Readiness;
import io.baton.agent.RoleListener;
import io.baton.proto.v1.AgentMessage;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests a running service that can no longer load classes, for example because its jars were
 * replaced or it has run out of file descriptors.
 */
@Timeout(60)
class LostClassPathTest {
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final ClassPath classPath = new ClassPath();
  private FakeCoordinator coordinator;
  private AutoCloseable service;

  /** A second class loader for this process's class path, which can be made to fail. */
  private static final class ClassPath extends URLClassLoader {
    private volatile boolean unavailable;

    ClassPath() {
      super(
          Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
              .map(ClassPath::url)
              .toArray(URL[]::new),
          ClassLoader.getPlatformClassLoader());
    }

    private static URL url(String entry) {
      try {
        return Path.of(entry).toUri().toURL();
      } catch (java.net.MalformedURLException e) {
        throw new IllegalArgumentException(entry, e);
      }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      if (unavailable) {
        throw new ClassNotFoundException(name);
      }
      return super.findClass(name);
    }

    @Override
    public @Nullable URL findResource(String name) {
      return unavailable ? null : super.findResource(name);
    }
  }

  /** A service that shares only JDK classes with the test. */
  public static final class Service implements RoleListener, AutoCloseable {
    private final List<String> callLog;
    private final Agent agent;

    public Service(String endpoint, List<String> callLog) {
      this.callLog = callLog;
      this.agent =
          Agent.builder()
              .endpoints(endpoint)
              .group("g")
              .member("m")
              .listener(this)
              .readiness(Readiness.READY)
              .start();
    }

    @Override
    public void onActive(Lease lease) {
      callLog.add("active");
    }

    @Override
    public void onPassive(Lease lease, Cause cause) {
      try {
        lease.assertActive();
      } catch (NotActiveException e) {
        callLog.add("passive");
      }
    }

    @Override
    public void onPassive(Cause cause) {}

    @Override
    public void close() {
      agent.close();
    }
  }

  @BeforeEach
  void startInASeparateClassLoader() throws Exception {
    coordinator = new FakeCoordinator(1_000);
    service =
        (AutoCloseable)
            classPath
                .loadClass(Service.class.getName())
                .getConstructor(String.class, List.class)
                .newInstance(coordinator.address(), calls);
    await().until(() -> coordinator.received().stream().anyMatch(AgentMessage::hasJoin));
    coordinator.grant("g");
    await().until(() -> calls.contains("active"));
    classPath.unavailable = true;
  }

  @AfterEach
  void close() throws Exception {
    classPath.unavailable = false;
    service.close();
    coordinator.close();
    classPath.close();
  }

  @Test
  void becomesPassiveAtTheDeadline() {
    coordinator.stopResponding();
    await()
        .dontCatchUncaughtExceptions() // other threads, such as the network's, are expected to fail
        .untilAsserted(() -> assertThat(calls).containsExactly("active", "passive"));
  }

  @Test
  void becomesPassiveWhenTheAgentIsClosed() throws Exception {
    service.close();
    assertThat(calls).containsExactly("active", "passive");
  }
}
