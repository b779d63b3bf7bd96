package io.baton.spring;

import static io.baton.spring.Instances.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Agent;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.support.GenericApplicationContext;

/**
 * Starts applications that listen to a new destination of a real broker. Their error handlers give
 * up on a message at its first failure.
 */
@Tag(Tier.SOAK)
@Tag(Area.FRAMEWORKS)
@ExtendWith(Servers.class)
abstract class BrokerFixture implements AutoCloseable {
  /** The message that tests block in the listener. */
  static final String HELD = "m10";

  final Instances instances = new Instances();
  final Inbox inbox = new Inbox();
  final String destination = "orders-" + UUID.randomUUID();
  private final List<ConfigurableApplicationContext> started = new ArrayList<>();
  private final CompletableFuture<Boolean> jobMayEnd = new CompletableFuture<>();
  boolean virtualThreads;

  @AfterEach
  @Override
  public void close() {
    inbox.release();
    jobMayEnd.complete(true);
    instances.close();
  }

  /** The properties that select the broker and the container. */
  abstract List<String> brokerProperties();

  /** Declares the destination, and the error handlers that fill the inbox's dead letters. */
  abstract void registerBrokerBeans(GenericApplicationContext beans);

  abstract void send(ConfigurableApplicationContext context, List<String> messages);

  /** The container of the listener {@code orders}. */
  abstract Lifecycle container(ConfigurableApplicationContext context);

  /** The most messages that one call of the listener receives. */
  int inHand() {
    return 1;
  }

  /** The number of messages that wait when a handover begins. */
  abstract int backlog();

  /** Whether the listener runs on the container's executor, which can have virtual threads. */
  boolean usesTaskExecutor() {
    return true;
  }

  ConfigurableApplicationContext start(String member, Class<?> listener, String... properties) {
    return start(member, listener, Inbox.Worker::new, properties);
  }

  ConfigurableApplicationContext start(
      String member,
      Class<?> listener,
      BiFunction<Inbox, String, Inbox.Worker> worker,
      String... properties) {
    List<String> all = new ArrayList<>(brokerProperties());
    all.addAll(List.of("test.excluded=", "test.destination=" + destination));
    all.add("spring.threads.virtual.enabled=" + virtualThreads);
    all.addAll(List.of(properties));
    ConfigurableApplicationContext context =
        instances.start(
            member,
            beans -> {
              beans.registerBean(Inbox.class, () -> inbox);
              beans.registerBean(Inbox.Worker.class, () -> worker.apply(inbox, member));
              beans.registerBean("listener", listener);
              registerBrokerBeans(beans);
            },
            all.toArray(String[]::new));
    started.add(context);
    return context;
  }

  /** Starts the active "a" and the standby "b", and returns the active. */
  ConfigurableApplicationContext startBoth(Class<?> listener, String... properties) {
    start("a", listener, properties);
    instances.cluster.awaitActive(GROUP, "a");
    start("b", listener, properties);
    instances.cluster.awaitReady(GROUP, "b");
    return first();
  }

  ConfigurableApplicationContext first() {
    return started.get(0);
  }

  static List<String> messages(int count) {
    return IntStream.range(0, count).mapToObj(i -> "m" + i).toList();
  }

  List<String> send(ConfigurableApplicationContext context, int count) {
    send(context, messages(count));
    return messages(count);
  }

  CompletableFuture<Void> sendInBackground(
      ConfigurableApplicationContext context, List<String> messages) {
    return CompletableFuture.runAsync(() -> send(context, messages));
  }

  /** Begins guarded work that a handover must wait for, and returns what ends it. */
  Runnable beginLongJob(ConfigurableApplicationContext context) {
    CompletableFuture<Boolean> begun = new CompletableFuture<>();
    Agent agent = context.getBean(Agent.class);
    CompletableFuture<Boolean> job =
        CompletableFuture.supplyAsync(() ->
            agent
                .group()
                .runIfActive(lease -> {
                  begun.complete(true);
                  jobMayEnd.join();
                }));
    Inbox.awaitThat(begun::isDone);
    return () -> {
      jobMayEnd.complete(true);
      job.join();
    };
  }

  /** Makes sure that a run for virtual threads really has them. */
  void assertThreadsMatchTheConfiguration() {
    boolean virtual = virtualThreads && usesTaskExecutor();
    assertThat(inbox.processed())
        .extracting(each -> each.thread().isVirtual())
        .containsOnly(virtual);
  }
}
