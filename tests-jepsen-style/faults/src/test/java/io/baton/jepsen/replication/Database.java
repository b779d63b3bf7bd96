package io.baton.jepsen.replication;

import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.server.Redis;
import io.baton.jepsen.server.Server;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/** A kind of database, with the same settings under every failover manager. */
enum Database {
  POSTGRES("postgres", "postgres"),
  REDIS("redis", Redis.PROGRAM);

  static final String PASSWORD = "trial-password";

  /** With the default timeouts, Patroni would wait a minute for a stalled synchronous standby. */
  static final Map<String, String> POSTGRES_SETTINGS =
      Map.of(
          "shared_buffers", "16MB",
          "wal_sender_timeout", "5s",
          "wal_receiver_timeout", "5s",
          "wal_retrieve_retry_interval", "1s");

  final String recipe;
  final String processName;

  Database(String recipe, String processName) {
    this.recipe = recipe;
    this.processName = processName;
  }

  /** Without the append-only file, every crash of Redis would lose data under Sentinel. */
  Server createOn(Machine machine) {
    return this == POSTGRES
        ? new Postgres(machine, PASSWORD)
        : new Redis(machine, "requirepass " + PASSWORD, "masterauth " + PASSWORD, "appendonly yes");
  }

  /** Opens a connection whose requests wait for at most {@code timeout}. */
  DatabaseClient connect(Server node, Duration timeout) throws IOException {
    return node instanceof Postgres postgres
        ? new PostgresClient(postgres, timeout)
        : new RedisClient(RedisConnection.open(node.machine(), node.port(), timeout));
  }
}
