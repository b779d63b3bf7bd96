package io.baton.jepsen.replication;

import java.io.IOException;
import java.util.Set;
import java.util.stream.Collectors;

/** Stores the numbers in a sorted set on one Redis server. */
record RedisClient(RedisConnection connection) implements DatabaseClient {
  private static final String KEY = "numbers";

  @Override
  public void createSchema() {}

  @Override
  public boolean write(long number) throws IOException {
    try {
      connection.request("ZADD", KEY, Long.toString(number), Long.toString(number));
      return true;
    } catch (RedisConnection.ErrorReplyException e) {
      if (e.hasCode("READONLY")) {
        return false;
      }
      throw e;
    }
  }

  @Override
  public Set<Long> read(long from) throws IOException {
    return connection.request("ZRANGEBYSCORE", KEY, Long.toString(from), "+inf").stream()
        .map(Long::valueOf)
        .collect(Collectors.toSet());
  }

  @Override
  public void writePadding(int bytes) throws IOException {
    connection.request("SET", "padding", "x".repeat(bytes));
  }

  @Override
  public void close() throws IOException {
    connection.close();
  }
}
