package io.baton.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.fence.FencedException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.springframework.kafka.annotation.KafkaListener;

/** Kafka listeners that receive a whole poll. */
final class KafkaBatchListenerTest extends KafkaListenerContract {
  private static final int BATCH = 20;

  static class Plain {
    private final Inbox.Worker worker;

    Plain(Inbox.Worker worker) {
      this.worker = worker;
    }

    @KafkaListener(
        id = "orders",
        idIsGroup = false,
        topics = "${test.destination}",
        batch = "true",
        properties = "max.poll.records=" + BATCH,
        errorHandler = "${test.error-handler:}")
    void receive(List<String> messages) {
      messages.forEach(worker::handle);
    }
  }

  static class Guarded extends Plain {
    Guarded(Inbox.Worker worker) {
      super(worker);
    }

    @Override
    @OnlyWhileActive
    void receive(List<String> messages) {
      super.receive(messages);
    }
  }

  @Override
  Class<?> plainListener() {
    return Plain.class;
  }

  @Override
  Class<?> guardedListener() {
    return Guarded.class;
  }

  @Override
  int inHand() {
    return BATCH;
  }

  @Test
  void aRefusalInTheLastRetryOfABatchDiscardsNothing() {
    retries = 1;
    AtomicInteger attempts = new AtomicInteger();
    inbox.onMessage(message ->
        switch (attempts.incrementAndGet()) {
          case 1 -> throw new IllegalStateException("a passing failure");
          case 2 -> throw new FencedException(Instances.GROUP, 1, 2);
          default -> true;
        });

    List<String> all = send(start("a", Guarded.class), 50);

    inbox.awaitAll(all);
    assertThat(inbox.deadLetters).isEmpty();
  }
}
