package io.baton.example;

import io.baton.agent.Agent;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * One node of the job scheduler: a process that embeds the agent and runs jobs while it is active.
 *
 * <p>It takes the {@linkplain NodeOptions common options} and {@code --database-url}, which
 * defaults to the H2 server on this machine.
 */
public final class NodeMain {
  private static final Set<String> OWN_OPTIONS = Set.of("--database-url");

  private static final int RETRY_MILLIS = 200;

  private NodeMain() {}

  /**
   * Runs until the process is stopped. On SIGTERM, the node hands over its lease before it exits.
   */
  public static void main(String[] args) throws InterruptedException {
    try {
      NodeOptions options = NodeOptions.parse(args, OWN_OPTIONS);
      String url =
          options.arguments().orElse("--database-url", "jdbc:h2:tcp://127.0.0.1:9092/./jobs");
      run(options, new JobDatabase(url));
    } catch (IllegalArgumentException e) {
      System.err.println("node: " + e.getMessage());
      System.exit(2);
    }
  }

  private static void run(NodeOptions options, JobDatabase database) throws InterruptedException {
    CompletableFuture<Agent> started = new CompletableFuture<>();
    LoopMonitor monitor = new AgentLoopMonitor(started, options);
    SchedulerRole role = new SchedulerRole(database, options.member(), monitor);
    Agent agent = options.agent().listener(role).start();
    started.complete(agent);

    // Until ready() is called the member is SYNCING, and so not a candidate. It could not run jobs
    // without the database.
    awaitDatabase(database, monitor);
    agent.group().ready();
    EventOutput.print("ready", "group=" + options.group() + " member=" + options.member());
    standBy(role, monitor);
  }

  private static void awaitDatabase(JobDatabase database, LoopMonitor monitor)
      throws InterruptedException {
    while (true) {
      try {
        database.createSchema();
        return;
      } catch (SQLException e) {
        EventOutput.print("database-trouble", "error=\"" + e.getMessage() + '"');
        monitor.heartbeat();
        TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
      }
    }
  }

  /** Sends heartbeats while the node is passive, because the job loop is not running then. */
  private static void standBy(SchedulerRole role, LoopMonitor monitor) throws InterruptedException {
    while (true) {
      if (!role.isActive()) {
        monitor.heartbeat();
      }
      TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
    }
  }

  /**
   * Forwards heartbeats to the agent, which marks the member UNHEALTHY if they stop. If the loop
   * fails, the member resigns.
   */
  private record AgentLoopMonitor(CompletableFuture<Agent> agent, NodeOptions options)
      implements LoopMonitor {
    @Override
    public void heartbeat() {
      options.hangIfInjected();
      agent.join().group().progress(NodeOptions.LOOP);
    }

    @Override
    public void onFailure() {
      agent.join().group().resign();
    }
  }
}
