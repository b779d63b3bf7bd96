package io.baton.jepsen.fence;

import io.baton.jepsen.machine.Machines;
import io.baton.jepsen.server.SqlServer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;

/** Starts each database when a cell first needs it. Thread-safe. */
final class Servers implements AutoCloseable {
  private final Machines machines = Machines.temporary();
  private final Map<Database, FutureTask<SqlServer>> starts = new ConcurrentHashMap<>();
  private final AtomicInteger machineCount = new AtomicInteger();
  private final List<SqlServer> running = new CopyOnWriteArrayList<>();

  SqlServer get(Database database) throws InterruptedException, ExecutionException {
    FutureTask<SqlServer> start =
        starts.computeIfAbsent(database, key -> new FutureTask<>(() -> start(key)));
    start.run();
    return start.get();
  }

  private SqlServer start(Database database) throws InterruptedException {
    SqlServer server = database.start(machines.machine("db" + machineCount.incrementAndGet()));
    running.add(server);
    return server;
  }

  @Override
  public void close() {
    running.forEach(SqlServer::close);
    machines.close();
  }
}
