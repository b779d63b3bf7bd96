package io.baton.spring;

import static io.baton.spring.Inbox.awaitThat;
import static io.baton.spring.Instances.GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Agent;
import io.baton.fence.FencedException;
import io.baton.testkit.TestGroup;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

/** What every kind of listener container guarantees. */
abstract class BrokerListenerContract extends BrokerFixture {
  private static final String ALL_LISTENERS = "baton.while-active.listeners=*";

  /** A listener with the id {@code orders} and without {@code @OnlyWhileActive}. */
  abstract Class<?> plainListener();

  /** The same listener with {@code @OnlyWhileActive}. */
  abstract Class<?> guardedListener();

  @Test
  void anAnnotatedListenerStopsAfterTheMessageInHand() {
    assertCleanSwitchover(guardedListener());
  }

  @Test
  void aListenerInThePropertyStopsAfterTheMessageInHand() {
    assertCleanSwitchover(plainListener(), "baton.while-active.listeners=orders");
  }

  @Test
  void anAnnotatedListenerInThePropertyLosesNothing() {
    assertCleanSwitchover(guardedListener(), ALL_LISTENERS);
  }

  @Test
  void busyConcurrentListenersProcessEachMessageOnceAcrossSwitchovers() {
    inbox.onMessage(message -> {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
      return true;
    });
    ConfigurableApplicationContext a = startBoth(guardedListener(), "test.concurrency=3");
    List<String> all = messages(400);
    for (int round = 0; round < 4; round++) {
      int sentBefore = 100 * round;
      String next = round % 2 == 0 ? "b" : "a";
      instances.cluster.awaitReady(GROUP, next);
      var sending = sendInBackground(a, all.subList(sentBefore, sentBefore + 100));
      awaitThat(() -> inbox.messages().size() > sentBefore);
      instances.cluster.switchover(GROUP, next);
      instances.cluster.awaitActive(GROUP, next);
      sending.join();
    }

    inbox.awaitAll(all);
    assertThat(inbox.messages()).hasSameSizeAs(all);
    assertThat(inbox.processed()).extracting(Inbox.Processed::epoch).isSorted();
    assertThat(inbox.redelivered).isEmpty();
    assertThat(inbox.deadLetters).isEmpty();
  }

  @Test
  void anAbortedHandoverResumesTheListener() {
    inbox.hold(HELD, () -> true);
    ConfigurableApplicationContext a = startBoth(guardedListener());
    Runnable finishJob = beginLongJob(a);
    List<String> all = send(a, 50);
    inbox.awaitHolding();
    instances.cluster.switchover(GROUP, "b");
    inbox.release();
    awaitThat(() -> !container(a).isRunning());

    instances.cluster.abortHandover(GROUP, "a");

    inbox.awaitAll(all);
    assertThat(inbox.messagesOf("a")).containsExactlyInAnyOrderElementsOf(all);
    finishJob.run();
  }

  @Test
  void aMessageThatFailsAfterTheLeaseIsLostGoesToTheSuccessor() {
    assertSuccessorGetsHeldMessage(guardedListener(), terminatedSession());
  }

  @Test
  void aListenerThatSwallowsTheLossOfItsLeaseAcknowledgesNothing() {
    assertSuccessorGetsHeldMessage(guardedListener(), () -> false);
  }

  @Test
  void aForcedHandoverInterruptsTheListenerAndKeepsItsMessage() {
    ConfigurableApplicationContext a = startBoth(guardedListener());
    inbox.onMessage(message -> {
      if (!instances.cluster.active(GROUP).contains("a")) {
        return true;
      }
      instances.cluster.switchover(GROUP, "b");
      instances.cluster.forceHandover(GROUP, "a");
      while (!Thread.currentThread().isInterrupted()) {
        LockSupport.park();
      }
      return false;
    });

    List<String> all = send(a, 1);

    inbox.awaitAll(all);
    assertThat(inbox.messagesOf("b")).isEqualTo(all);
    assertThat(inbox.deadLetters).isEmpty();
  }

  @Test
  void anIdleListenerKeepsItsRoleButOneThatHangsOnAMessageLosesIt() {
    Duration maxSilence = Duration.ofSeconds(3);
    instances.cluster.createGroup("watched", TestGroup.activePassive().maxSilence(maxSilence));
    Agent a = start("a", guardedListener(), "baton.group=watched").getBean(Agent.class);
    instances.cluster.awaitActive("watched", "a");
    start("b", guardedListener(), "baton.group=watched");
    await()
        .during(maxSilence.multipliedBy(2))
        .atMost(maxSilence.multipliedBy(4))
        .until(() -> !a.isBroken());
    inbox.hold("m0", () -> false);

    List<String> all = send(first(), 1);
    Inbox.awaitThat(a::isBroken);
    instances.cluster.advanceTime(Instances.LONG_JOB);
    instances.cluster.awaitActive("watched", "b");
    inbox.release();

    inbox.awaitAll(all);
    assertThat(inbox.messagesOf("b")).isEqualTo(all);
  }

  @Test
  void aFencedMessageIsDeliveredAgainButABadMessageIsNot() {
    assertFencedMessageIsRetried(guardedListener());
    inbox.onMessage(message -> {
      if (message.equals("bad")) {
        throw new IllegalArgumentException("a bad message");
      }
      return true;
    });

    send(first(), List.of("bad"));

    awaitThat(() -> !inbox.deadLetters.isEmpty());
    assertThat(container(first()).isRunning()).isTrue();
  }

  @Test
  void anUnmanagedListenerKeepsTheMessagesThatAGuardedMethodRefuses() {
    start("a", Object.class);
    instances.cluster.awaitActive(GROUP, "a");
    ConfigurableApplicationContext b = start("b", plainListener(), Inbox.GuardedWorker::new);
    instances.cluster.awaitReady(GROUP, "b");
    List<String> all = send(b, 50);
    awaitThat(() -> !container(b).isRunning());

    instances.cluster.switchover(GROUP, "b");

    inbox.awaitAll(all);
    assertThat(inbox.messagesOf("b")).containsExactlyInAnyOrderElementsOf(all);
    assertThat(inbox.deadLetters).isEmpty();
  }

  @Test
  void aContainerThatOtherCodeStartsOnAStandbyStopsWithoutTakingAMessage() {
    start("a", Object.class);
    instances.cluster.awaitActive(GROUP, "a");
    ConfigurableApplicationContext b = start("b", plainListener(), ALL_LISTENERS);
    instances.cluster.awaitReady(GROUP, "b");
    List<String> all = send(b, 50);

    container(b).start();

    awaitThat(() -> !container(b).isRunning());
    assertThat(inbox.messages()).isEmpty();
    instances.cluster.switchover(GROUP, "b");
    inbox.awaitAll(all);
    assertThat(inbox.deadLetters).isEmpty();
  }

  /** Hands over while the active has a backlog and is busy with one message. */
  void assertCleanSwitchover(Class<?> listener, String... properties) {
    inbox.hold(HELD, () -> true);
    ConfigurableApplicationContext a = startBoth(listener, properties);
    List<String> all = send(a, backlog());
    inbox.awaitHolding();
    int before = inbox.messages().size();

    instances.cluster.switchover(GROUP, "b");
    instances.cluster.advanceTime(Duration.ofSeconds(90));
    whileHandoverWaits();
    assertThat(inbox.messagesOf("b")).isEmpty();
    inbox.release();

    inbox.awaitAll(all);
    assertThat(inbox.messagesOf("a")).contains(HELD).hasSizeLessThanOrEqualTo(before + inHand());
    assertThat(inbox.messages()).hasSameSizeAs(all);
    assertThat(inbox.processed()).extracting(Inbox.Processed::epoch).doesNotContain(0L).isSorted();
    assertThat(inbox.redelivered).isEmpty();
    assertThat(inbox.deadLetters).isEmpty();
    assertThreadsMatchTheConfiguration();
  }

  /** Called while a handover waits for the message in hand. */
  void whileHandoverWaits() {}

  void assertSuccessorGetsHeldMessage(
      Class<?> listener, BooleanSupplier outcome, String... properties) {
    inbox.hold(HELD, outcome);
    List<String> all = send(startBoth(listener, properties), 50);
    inbox.awaitHolding();

    instances.cluster.expire("a");
    instances.cluster.awaitActive(GROUP, "b");
    inbox.release();

    inbox.awaitAll(all);
    assertThat(inbox.messagesOf("b")).contains(HELD);
    assertThat(inbox.deadLetters).isEmpty();
  }

  /** After a freeze, the fence can refuse a write while the lease still looks valid. */
  void assertFencedMessageIsRetried(Class<?> listener, String... properties) {
    inbox.hold(
        HELD,
        () -> {
          throw new IllegalStateException("wrapped", new FencedException(GROUP, 1, 2));
        });
    inbox.release();

    List<String> all = send(start("a", listener, properties), 50);

    inbox.awaitAll(all);
    assertThat(inbox.deadLetters).isEmpty();
  }

  static BooleanSupplier terminatedSession() {
    return () -> {
      throw new IllegalStateException("terminating connection due to administrator command");
    };
  }
}
