package io.baton.jepsen.real;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.task.FailureHandler;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.baton.fence.jdbc.Fence;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * An HTTP service around db-scheduler: {@code POST /NAME} schedules a job that is executed once. It
 * uses no Baton agent. It only reads the epoch from its environment, and its jobs pass that epoch
 * to the database fence.
 */
public final class SchedulerMain {
  private static final int ACCEPTED = 202;
  private static final int UNAVAILABLE = 503;
  private static final int THREADS = 8;

  private static final AtomicBoolean FAILED_ONCE = new AtomicBoolean();

  private SchedulerMain() {}

  /** Starts the service. The arguments are the port and the JDBC URL. */
  public static void main(String[] arguments) throws Exception {
    long epoch = Long.parseLong(System.getenv("BATON_EPOCH"));
    HikariConfig pool = new HikariConfig();
    pool.setJdbcUrl(arguments[1]);
    pool.setMaximumPoolSize(2 * THREADS);
    pool.setConnectionTimeout(Duration.ofSeconds(2).toMillis());
    HikariDataSource database = new HikariDataSource(pool);
    Fence fence = new Fence(database, System.getenv("BATON_GROUP"), System.getenv("BATON_MEMBER"));
    fence.createTable();
    fence.claim(epoch);
    OneTimeTask<Void> task =
        Tasks.oneTime("job")
            // A job fails when the database restarts, and the default retry delay is five minutes.
            .onFailure(new FailureHandler.OnFailureRetryLater<>(Duration.ofSeconds(1)))
            .execute((instance, context) -> executeJob(fence, epoch, instance.getId()));
    Scheduler scheduler =
        Scheduler.create(database, task)
            .threads(THREADS)
            .pollingInterval(Duration.ofMillis(100))
            // Jobs that a dead node had started are rescheduled after four missed heartbeats.
            .heartbeatInterval(Duration.ofSeconds(1))
            .missedHeartbeatsLimit(4)
            .shutdownMaxWait(Duration.ofSeconds(2))
            .build();
    scheduler.start();
    serve(Integer.parseInt(arguments[0]), scheduler, task);
    Runtime.getRuntime().addShutdownHook(new Thread(scheduler::stop));
  }

  private static void executeJob(Fence fence, long epoch, String job) {
    if (!FAILED_ONCE.getAndSet(true)) {
      throw new IllegalStateException(
          "deliberate failure, so that every run includes a retried job");
    }
    try {
      boolean _ =
          fence.inTransaction(
              epoch,
              connection -> {
                JobLedger.recordExecution(connection, job, epoch);
                return true;
              });
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void serve(int port, Scheduler scheduler, OneTimeTask<Void> task)
      throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    server.createContext("/", exchange -> handleSubmission(exchange, scheduler, task));
    server.setExecutor(Executors.newFixedThreadPool(THREADS));
    server.start();
  }

  private static void handleSubmission(
      HttpExchange exchange, Scheduler scheduler, OneTimeTask<Void> task) throws IOException {
    int status = ACCEPTED;
    try {
      String name = exchange.getRequestURI().getPath().substring(1);
      var _ = scheduler.scheduleIfNotExists(task.instance(name), Instant.now());
    } catch (RuntimeException noDatabase) {
      status = UNAVAILABLE;
    }
    exchange.getResponseHeaders().set("Connection", "close");
    exchange.sendResponseHeaders(status, -1);
    exchange.close();
  }
}
