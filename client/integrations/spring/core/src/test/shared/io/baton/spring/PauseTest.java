package io.baton.spring;

import static io.baton.spring.Instances.GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.agent.NotActiveException;
import io.baton.agent.Readiness;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.config.SimpleJmsListenerEndpoint;
import org.springframework.jms.listener.MessageListenerContainer;
import org.springframework.jms.support.QosSettings;
import org.springframework.jms.support.converter.MessageConverter;
import org.springframework.jms.support.destination.DestinationResolver;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Tests listeners and methods that run only while the instance is active, mainly those that are
 * selected by the {@code baton.while-active} properties.
 */
@Tag(Tier.SLOW)
final class PauseTest {
  private final Instances instances = Instances.minimal();
  private final Diary diary = new Diary();

  @AfterEach
  void stop() {
    instances.close();
  }

  /** A listener container that records its starts and stops, and needs no broker. */
  public static final class RecordingContainer implements MessageListenerContainer {
    private final String member;
    private final Diary diary;
    private volatile boolean autoStartup = true;
    private volatile boolean running;

    RecordingContainer(String member, Diary diary) {
      this.member = member;
      this.diary = diary;
    }

    public void setAutoStartup(boolean auto) {
      autoStartup = auto;
    }

    @Override
    public boolean isAutoStartup() {
      return autoStartup;
    }

    @Override
    public void start() {
      running = true;
      diary.add(member + " listens");
    }

    @Override
    public void stop() {
      running = false;
      diary.add(member + " stops");
    }

    @Override
    public boolean isRunning() {
      return running;
    }

    @Override
    public void setupMessageListener(Object listener) {}

    @Override
    public @Nullable MessageConverter getMessageConverter() {
      return null;
    }

    @Override
    public @Nullable DestinationResolver getDestinationResolver() {
      return null;
    }

    @Override
    public boolean isPubSubDomain() {
      return false;
    }

    @Override
    public boolean isReplyPubSubDomain() {
      return false;
    }

    @Override
    public @Nullable QosSettings getReplyQosSettings() {
      return null;
    }
  }

  private void addListener(String member, GenericApplicationContext beans) {
    JmsListenerEndpointRegistry registry = new JmsListenerEndpointRegistry();
    SimpleJmsListenerEndpoint endpoint = new SimpleJmsListenerEndpoint();
    endpoint.setId("orders");
    registry.registerListenerContainer(endpoint, any -> new RecordingContainer(member, diary));
    beans.registerBean(JmsListenerEndpointRegistry.class, () -> registry);
  }

  @Test
  void listenersRunOnlyOnTheActiveMember() {
    instances.start("a", beans -> addListener("a", beans), "baton.while-active.listeners=orders");
    instances.cluster.awaitActive(GROUP, "a");
    instances.start("b", beans -> addListener("b", beans), "baton.while-active.listeners=*");
    instances.cluster.awaitReady(GROUP, "b");

    instances.cluster.switchover(GROUP, "b");

    instances.cluster.awaitActive(GROUP, "b");
    assertThat(diary.lines()).containsExactly("a listens", "a stops", "b listens");
  }

  @Test
  void anUnknownListenerFailsStartup() {
    assertThatThrownBy(() ->
            instances.start(
                "a", beans -> addListener("a", beans), "baton.while-active.listeners=order"))
        .hasStackTraceContaining("baton.while-active.listeners: order: there is no such");
    assertThat(diary.lines()).isEmpty();
  }

  static class Cleaning {
    private final Runnable work;

    Cleaning(Runnable work) {
      this.work = work;
    }

    @Scheduled(fixedDelay = 3_600_000, initialDelay = 3_600_000)
    void clean() {
      work.run();
    }
  }

  private Cleaning startCleaning(String member) {
    return instances
        .start(
            member,
            beans ->
                beans.registerBean(Cleaning.class, () -> new Cleaning(() -> diary.add(member))),
            "baton.while-active.scheduled=true")
        .getBean(Cleaning.class);
  }

  @Test
  void allScheduledMethodsCanBeRestrictedToTheActiveMember() {
    Cleaning a = startCleaning("a");
    instances.cluster.awaitActive(GROUP, "a");

    assertThatThrownBy(startCleaning("b")::clean).isInstanceOf(NotActiveException.class);
    a.clean();

    assertThat(diary.lines()).containsExactly("a");
  }

  static class FinalGuardedMethod {
    @OnlyWhileActive
    final void pay() {}
  }

  @Test
  void aMethodThatCannotBeGuardedFailsStartup() {
    assertThatThrownBy(
            () -> instances.start("a", beans -> beans.registerBean(FinalGuardedMethod.class)))
        .hasStackTraceContaining("pay(): is private, final or static");
  }

  static class GuardedJob {
    @OnlyWhileActive
    void run(Runnable work) {
      work.run();
    }

    @OnlyWhileActive(orThrow = true)
    void runOrThrow() {}
  }

  @Test
  void aMessageThatArrivesWhileListenersStartIsHandled() {
    instances.start(
        "a",
        beans -> {
          Runnable message = () -> beans.getBean(GuardedJob.class).run(() -> diary.add("handled"));
          beans.registerBean(GuardedJob.class);
          beans.registerBean(
              "backlog",
              LifecycleListenerTest.Listener.class,
              () ->
                  new LifecycleListenerTest.Listener(
                      () -> CompletableFuture.runAsync(message).join(), () -> {}));
        },
        "baton.while-active.listeners=backlog");

    instances.cluster.awaitActive(GROUP, "a");

    assertThat(diary.lines()).containsExactly("handled");
  }

  @Test
  void listenersStopEvenIfAMethodHangsAndRestartAfterAnAbortedHandover() {
    GuardedJob job =
        instances
            .start(
                "a",
                beans -> {
                  addListener("a", beans);
                  beans.registerBean(GuardedJob.class);
                },
                "baton.while-active.listeners=*")
            .getBean(GuardedJob.class);
    instances.cluster.awaitActive(GROUP, "a");
    instances.start("b", beans -> {});
    instances.cluster.awaitReady(GROUP, "b");

    job.run(() -> {
      instances.cluster.switchover(GROUP, "b");
      diary.awaitLine("a stops");
      job.run(() -> diary.add("a takes its next step"));
      job.runOrThrow();
      instances.cluster.abortHandover(GROUP, "a");
      await().atMost(Diary.TIMEOUT).until(() -> diary.lines().size() == 4);

      instances.cluster.partition("a");
      instances.cluster.advanceTime(CurrentGrant.lease().remaining());
      assertThatThrownBy(job::runOrThrow).isInstanceOf(NotActiveException.class);
    });

    assertThat(diary.lines())
        .startsWith("a listens", "a stops", "a takes its next step", "a listens");
    instances.cluster.heal("a");
  }

  @Test
  void aStoppedContextHandsOverAndRestartsAsPassive() {
    var a =
        instances.start("a", beans -> addListener("a", beans), "baton.while-active.listeners=*");
    instances.cluster.awaitActive(GROUP, "a");
    instances.start("b", beans -> {});
    instances.cluster.awaitReady(GROUP, "b");

    a.stop();
    instances.cluster.awaitActive(GROUP, "b");
    a.start();

    instances.cluster.awaitReady(GROUP, "a");
    assertThat(diary.lines()).endsWith("a stops");
  }

  @Test
  void aStoppedContextHandsOverTheGroupsThatItJoinedAtRuntime() {
    instances.cluster.createGroup("tenant");
    var a = instances.start("a", beans -> {});
    a.getBean(Agent.class).join("tenant", group -> group.readiness(Readiness.READY));
    instances.cluster.awaitActive("tenant", "a");
    Agent b = instances.cluster.agent("tenant", "b").start();
    instances.cluster.awaitReady("tenant", "b");

    a.stop();
    instances.cluster.awaitActive("tenant", "b");
    b.close();
    instances.cluster.advanceTime(Duration.ofSeconds(5));
    assertThat(instances.cluster.active("tenant")).isEmpty();
    a.start();

    instances.cluster.awaitActive("tenant", "a");
  }

  @Test
  void aCustomAgentBeanThatWouldNotStartListenersFailsStartup() {
    assertThatThrownBy(() ->
            instances.start(
                "a",
                beans -> {
                  addListener("a", beans);
                  beans.registerBean(
                      Agent.class, () -> instances.cluster.agent(GROUP, "a").start());
                },
                "baton.while-active.listeners=*"))
        .hasStackTraceContaining("declare an AgentStarter instead");
  }

  static class FinalOnPassiveMethod {
    @OnPassive
    final void flush() {}
  }

  static class ReturnsFutureWithoutAsync {
    @OnlyWhileActive
    Future<String> pay() {
      return new CompletableFuture<>();
    }
  }

  @Test
  void aMethodThatAHandoverCannotWaitForFailsStartup() {
    assertThatThrownBy(
            () -> instances.start("a", beans -> beans.registerBean(FinalOnPassiveMethod.class)))
        .hasStackTraceContaining("flush(): is private or final");
    assertThatThrownBy(() ->
            instances.start("b", beans -> beans.registerBean(ReturnsFutureWithoutAsync.class)))
        .hasStackTraceContaining("can return before its work is done");
  }
}
