package io.baton.jepsen.replication;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** PostgreSQL, with the same settings under Baton and under Patroni. */
final class Postgres implements Database {
  static final int PORT = 5432;
  static final String USER = "postgres";
  static final Path PROGRAMS = Path.of(System.getProperty("postgres.bin", "/usr/bin"));
  static final List<String> ACCESS_RULES =
      List.of(
          "host all postgres samenet scram-sha-256",
          "host replication postgres samenet scram-sha-256");

  /** With the default timeouts, Patroni would wait a minute for a stalled synchronous standby. */
  static final Map<String, String> SETTINGS =
      Map.of(
          "shared_buffers", "16MB",
          "wal_sender_timeout", "5s",
          "wal_receiver_timeout", "5s",
          "wal_retrieve_retry_interval", "1s");

  @Override
  public int port() {
    return PORT;
  }

  @Override
  public String processName() {
    return "postgres";
  }

  @Override
  public DatabaseClient connect(Machine machine, Duration timeout) throws IOException {
    return new PostgresClient(machine.address(), timeout);
  }

  @Override
  public String recipe() {
    return "postgres";
  }

  @Override
  public void prepare(Machine machine, boolean first) throws IOException {
    if (!first) {
      return;
    }
    Path data = dataDirectory(machine);
    machine.run(
        List.of(
            PROGRAMS.resolve("initdb").toString(),
            "--pgdata=" + data,
            "--username=" + USER,
            "--auth-host=scram-sha-256",
            "--auth-local=trust",
            "--pwfile=" + machine.write("password", PASSWORD),
            "--wal-segsize=1"));
    Files.write(data.resolve("pg_hba.conf"), ACCESS_RULES, StandardOpenOption.APPEND);
    Files.write(
        data.resolve("postgresql.conf"),
        SETTINGS.entrySet().stream()
            .map(entry -> entry.getKey() + " = " + entry.getValue())
            .toList(),
        StandardOpenOption.APPEND);
  }

  @Override
  public List<String> command(Machine machine) {
    return List.of(
        PROGRAMS.resolve("postgres").toString(),
        "-D",
        dataDirectory(machine).toString(),
        "-c",
        "listen_addresses=" + machine.address(),
        "-k",
        machine.directory().toString());
  }

  @Override
  public Map<String, String> environment() {
    return Map.of("PGUSER", USER, "PGPASSWORD", PASSWORD);
  }

  static Path dataDirectory(Machine machine) {
    return machine.directory().resolve("data");
  }
}
