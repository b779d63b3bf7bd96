package io.baton.jepsen.spring;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.server.Artemis;
import io.baton.jepsen.server.Kafka;
import io.baton.jepsen.server.RabbitMq;
import io.baton.jepsen.server.Server;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/** Sends the payments of one run to every broker, and counts those that are not booked yet. */
final class Payments {
  static final int PER_BROKER = 5_000;

  /** One in this many is sent twice, so that deduplication is tested without relying on luck. */
  private static final int DUPLICATE_EVERY = 50;

  private final Map<Broker, Server> servers;
  private final List<String> arguments;
  private final ClassLoader example;
  private final BillingDatabase database;
  private int sent;

  /** Starts the brokers. The client for Artemis comes from the example's libraries. */
  Payments(Machine machine, Path libraries, BillingDatabase database) throws Exception {
    this.database = database;
    Kafka kafka = new Kafka(machine);
    RabbitMq rabbitMq = new RabbitMq(machine);
    Artemis artemis = new Artemis(machine);
    servers = Map.of(Broker.KAFKA, kafka, Broker.RABBITMQ, rabbitMq, Broker.JMS, artemis);
    servers.values().forEach(Server::launch);
    for (Server server : servers.values()) {
      server.start();
    }
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", kafka.address()))) {
      admin.createTopics(List.of(new NewTopic(Broker.DESTINATION, 2, (short) 1))).all().get();
    }
    arguments =
        List.of(
            "--spring.kafka.bootstrap-servers=" + kafka.address(),
            "--spring.rabbitmq.addresses=" + rabbitMq.address(),
            "--spring.artemis.broker-url=" + artemis.url());
    List<URL> jars = new ArrayList<>();
    for (File jar : libraries.toFile().listFiles()) {
      jars.add(jar.toURI().toURL());
    }
    example = new URLClassLoader(jars.toArray(URL[]::new), getClass().getClassLoader());
  }

  /** Returns the arguments that pass the brokers' addresses to the example. */
  List<String> arguments() {
    return arguments;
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
      broker.send(servers.get(broker), example, messages);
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
