package io.baton.jepsen.replication;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Redis, with the same settings under Baton and under Sentinel. */
final class Redis implements Database {
  static final int PORT = 6379;
  static final String DATA_DIRECTORY = "data";
  static final String FILE = "redis.conf";

  /** Without the append-only file, every crash of the server would lose data under Sentinel. */
  private static final String SETTINGS =
      """
      bind %1$s
      dir %2$s
      requirepass %3$s
      masterauth %3$s
      appendonly yes
      repl-diskless-sync-delay 0
      """;

  static String settings(Machine machine) {
    return SETTINGS.formatted(
        machine.address(), machine.directory().resolve(DATA_DIRECTORY), PASSWORD);
  }

  @Override
  public int port() {
    return PORT;
  }

  @Override
  public String processName() {
    return "redis-server";
  }

  @Override
  public DatabaseClient connect(Machine machine, Duration timeout) throws IOException {
    return new RedisClient(RedisConnection.open(machine, PORT, timeout));
  }

  @Override
  public String recipe() {
    return "redis";
  }

  @Override
  public void prepare(Machine machine, boolean first) throws IOException {
    machine.run(List.of("mkdir", DATA_DIRECTORY));
    machine.write(FILE, settings(machine));
  }

  @Override
  public List<String> command(Machine machine) {
    return List.of(processName(), FILE);
  }

  @Override
  public Map<String, String> environment() {
    return Map.of();
  }
}
