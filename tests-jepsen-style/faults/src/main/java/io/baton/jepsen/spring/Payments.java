package io.baton.jepsen.spring;

import java.util.ArrayList;
import java.util.List;

/** Sends the payments of one run to every broker, and counts those that are not booked yet. */
final class Payments {
  static final int PER_BROKER = 5_000;

  /** One in this many is sent twice, so that deduplication is tested without relying on luck. */
  private static final int DUPLICATE_EVERY = 50;

  private final String destination;
  private final BillingDatabase database;
  private int sent;

  Payments(ExampleVariant variant, BillingDatabase database) throws Exception {
    this.destination = variant.label();
    this.database = database;
    for (Broker broker : Broker.values()) {
      broker.create(destination);
    }
  }

  /** Sends further payments, until each broker has received this many. */
  void sendUpTo(int total) throws Exception {
    // The slowest to accept a batch comes first, so that all backlogs exist at the same time.
    for (Broker broker : List.of(Broker.JMS, Broker.RABBITMQ, Broker.KAFKA)) {
      List<String> messages = new ArrayList<>();
      for (int number = sent; number < total; number++) {
        int account = number % BillingDatabase.ACCOUNTS_PER_BROKER;
        String message =
            "%1$s-%2$d,%1$s-%3$d,%4$d".formatted(broker.profile(), number, account, number + 1);
        messages.add(message);
        if (number % DUPLICATE_EVERY == 0) {
          messages.add(message);
        }
      }
      broker.send(destination, messages);
    }
    sent = total;
  }

  long sent() {
    return (long) sent * Broker.values().length;
  }

  long unbooked(Broker broker) {
    return sent - database.payments(broker);
  }

  long unbooked() {
    long unbooked = 0;
    for (Broker broker : Broker.values()) {
      unbooked += unbooked(broker);
    }
    return unbooked;
  }
}
