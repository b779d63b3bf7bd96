package io.baton.spring;

import static io.baton.spring.Instances.GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.watch.GroupUpdate;
import io.baton.agent.watch.GroupWatch;
import io.baton.spring.internal.GroupUpdateEvents;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;

final class GroupUpdatesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final Instances instances = Instances.minimal();

  static class Peers {
    final List<String> addresses = new CopyOnWriteArrayList<>();

    @EventListener
    void follow(GroupUpdate update) {
      update.left().forEach(member -> addresses.remove(member.address()));
      update.joined().forEach(member -> addresses.add(member.address()));
    }
  }

  static class AuditLog {
    @EventListener
    void record(Object event) {}
  }

  @AfterEach
  void stop() {
    instances.close();
  }

  @Test
  void aListenerFollowsTheMembers() {
    Peers peers =
        instances
            .start("a", beans -> beans.registerBean(Peers.class), "baton.address=a:80")
            .getBean(Peers.class);

    instances.cluster.agent(GROUP, "b").address("b:80").start();

    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(peers.addresses).containsExactlyInAnyOrder("a:80", "b:80"));
  }

  @Test
  void nothingIsSubscribedUntilTheBeanIsUsed() {
    ConfigurableApplicationContext context =
        instances.start("a", beans -> beans.registerBean(AuditLog.class));
    assertThat(context.getBean(GroupUpdateEvents.class).isRunning()).isFalse();
    assertThat(context.getBeanFactory().containsSingleton("batonGroupWatch")).isFalse();

    GroupWatch watch = context.getBean(GroupWatch.class);

    await().atMost(TIMEOUT).until(() -> watch.latest().members().containsKey("a"));
  }
}
