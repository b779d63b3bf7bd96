package io.baton.agent.internal.runtime;

import static io.baton.agent.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Agent;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.NotActiveException;
import io.baton.agent.Readiness;
import io.baton.agent.RoleListener;
import io.baton.proto.v1.AgentMessage;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.lang.reflect.Constructor;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests a running service that can no longer load classes, for example because its jars were
 * replaced or it has run out of file descriptors.
 */
@Timeout(60)
@Tag(Tier.GATE)
@Tag(Area.MEMBERS)
class LostClassPathTest {
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final IsolatedClassLoader loader = new IsolatedClassLoader();
  private FakeCoordinator coordinator;
  private AutoCloseable service;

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
        lease.assertValid();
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
    // The TTL must outlast the loading of all classes, also on a busy machine.
    coordinator = new FakeCoordinator(10_000);
    Constructor<?> constructor =
        loader.loadClass(Service.class.getName()).getConstructor(String.class, List.class);
    service =
        (AutoCloseable) loader.call(() -> constructor.newInstance(coordinator.address(), calls));
    await().until(() -> coordinator.received().stream().anyMatch(AgentMessage::hasJoin));
    coordinator.grant("g");
    await().until(() -> calls.contains("active"));
    loader.hide(name -> true);
  }

  @AfterEach
  void close() throws Exception {
    loader.hide(name -> false);
    closeService();
    coordinator.close();
    loader.close();
  }

  @Test
  void becomesPassiveAtTheDeadline() {
    coordinator.stopResponding();
    await().untilAsserted(() -> assertThat(calls).containsExactly("active", "passive"));
  }

  @Test
  void becomesPassiveWhenTheAgentIsClosed() throws Exception {
    closeService();
    assertThat(calls).containsExactly("active", "passive");
  }

  private void closeService() throws Exception {
    loader.call(() -> {
      service.close();
      return null;
    });
  }
}
