package io.baton.spring;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.machine.Machines;
import io.baton.jepsen.server.Artemis;
import io.baton.jepsen.server.Kafka;
import io.baton.jepsen.server.Mariadb;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.server.RabbitMq;
import io.baton.jepsen.server.Server;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Starts each real server when a test first asks for it, and stops it after the test's class. */
final class Servers implements AfterAllCallback {
  private static final Map<String, Server> RUNNING = new HashMap<>();
  private static Machines machines;

  static Server kafka() {
    return get("kafka", Kafka::new);
  }

  static Server rabbitMq() {
    return get("rabbitmq", RabbitMq::new);
  }

  static Artemis artemis() {
    return (Artemis) get("artemis", Artemis::new);
  }

  static Postgres postgres() {
    return (Postgres) get("postgres", machine -> new Postgres(machine).initdb());
  }

  static Mariadb mariadb() {
    return (Mariadb)
        get(
            "mariadb",
            machine -> {
              try {
                return Mariadb.start(machine);
              } catch (InterruptedException e) {
                throw new IllegalStateException(e);
              }
            });
  }

  private static Server get(String name, Function<Machine, Server> factory) {
    if (machines == null) {
      machines = Machines.temporary();
    }
    Server server = RUNNING.computeIfAbsent(name, key -> factory.apply(machines.machine(key)));
    try {
      server.start();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
    return server;
  }

  @Override
  public void afterAll(ExtensionContext context) {
    RUNNING.values().forEach(Server::close);
    RUNNING.clear();
    if (machines != null) {
      machines.close();
      machines = null;
    }
  }
}
