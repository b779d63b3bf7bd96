package io.baton.spring;

import static io.baton.spring.Diary.TIMEOUT;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Records what the listeners of all instances did with their messages. Thread-safe. */
final class Inbox {
  /** A message that was processed. The epoch is 0 if the listener had no lease. */
  record Processed(String member, String message, long epoch, Thread thread) {}

  /** The service that listeners call. */
  static class Worker {
    private final Inbox inbox;
    private final String member;

    Worker(Inbox inbox, String member) {
      this.inbox = inbox;
      this.member = member;
    }

    void handle(String message) {
      if (inbox.work.test(message)) {
        inbox.processed.add(new Processed(member, message, epoch(), Thread.currentThread()));
      }
    }

    private static long epoch() {
      try {
        return CurrentGrant.lease().epoch();
      } catch (IllegalStateException e) {
        return 0;
      }
    }
  }

  static class GuardedWorker extends Worker {
    GuardedWorker(Inbox inbox, String member) {
      super(inbox, member);
    }

    @Override
    @OnlyWhileActive
    void handle(String message) {
      super.handle(message);
    }
  }

  /** The messages that an error handler gave up on. */
  final Queue<String> deadLetters = new ConcurrentLinkedQueue<>();

  /** The messages that the broker has counted as delivered more than once. */
  final Queue<String> redelivered = new ConcurrentLinkedQueue<>();

  private final Queue<Processed> processed = new ConcurrentLinkedQueue<>();
  private final CompletableFuture<Boolean> holding = new CompletableFuture<>();
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();
  private volatile Predicate<String> work = message -> true;

  /**
   * Sets the handler for each message. The handler returns whether it processed the message, or
   * throws.
   */
  void onMessage(Predicate<String> newWork) {
    work = newWork;
  }

  /** Blocks the message's first delivery, ignoring interrupts, until {@link #release}. */
  void hold(String held, BooleanSupplier outcome) {
    AtomicBoolean first = new AtomicBoolean(true);
    onMessage(message -> {
      if (!message.equals(held) || !first.getAndSet(false)) {
        return true;
      }
      holding.complete(true);
      released.join();
      return outcome.getAsBoolean();
    });
  }

  void awaitHolding() {
    holding.orTimeout(2 * TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
  }

  void release() {
    released.complete(true);
  }

  List<Processed> processed() {
    return List.copyOf(processed);
  }

  List<String> messages() {
    return processed.stream().map(Processed::message).toList();
  }

  List<String> messagesOf(String member) {
    return processed.stream()
        .filter(each -> each.member().equals(member))
        .map(Processed::message)
        .toList();
  }

  void awaitAll(List<String> messages) {
    await()
        .pollInterval(Duration.ofMillis(50))
        .atMost(TIMEOUT.multipliedBy(2))
        .until(() -> missing(messages), missing -> missing == 0);
  }

  private long missing(List<String> messages) {
    List<String> done = messages();
    return messages.stream().filter(message -> !done.contains(message)).count();
  }

  static void awaitThat(Callable<Boolean> condition) {
    await().pollInterval(Duration.ofMillis(10)).atMost(TIMEOUT.multipliedBy(2)).until(condition);
  }
}
