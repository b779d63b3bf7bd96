package io.baton.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.baton.testkit.TestCluster;
import io.baton.testkit.TestGroup;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;

/** Tests applications that declare active-passive, but join an all-active group. */
@Tag(Tier.GATE)
@Tag(Area.FRAMEWORKS)
final class DeclaredModeTest {
  private final Instances instances = new Instances();

  static class Guarded {
    @OnlyWhileActive
    public void work() {}
  }

  static class RoleMethod {
    @OnActive
    public void work() {}
  }

  static class Listener {
    @EventListener
    public void work(BecameActive event) {}
  }

  @AfterEach
  void close() {
    instances.close();
  }

  private ConfigurableApplicationContext start(Class<?> bean) {
    instances.cluster.createGroup("jobs", TestGroup.allActive());
    return instances.start(
        "a",
        context -> {
          context.registerBean(bean);
          context.registerBean(
              TestCluster.class,
              () -> instances.cluster,
              definition -> definition.setDestroyMethodName(""));
        },
        "baton.group=jobs",
        "baton.create-group.mode=active-passive");
  }

  @ParameterizedTest
  @ValueSource(classes = {Guarded.class, RoleMethod.class, Listener.class})
  void workThatIsBoundToTheRoleIsRefusedBeforeItsFirstCall(Class<?> bean) {
    Map<String, Object> details = start(bean).getBean(AgentReport.class).details();

    assertThat(details).containsEntry("role", "PASSIVE");
    assertThat(details.get("problem")).asString().contains("use a separate active-passive group");
  }

  @Test
  void anApplicationWithoutSuchWorkIsAccepted() {
    assertThat(start(Object.class).getBean(AgentReport.class).details())
        .containsEntry("role", "ACTIVE")
        .doesNotContainKey("problem");
  }
}
