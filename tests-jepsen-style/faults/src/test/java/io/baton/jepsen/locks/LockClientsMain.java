package io.baton.jepsen.locks;

import io.baton.agent.Agent;
import io.baton.agent.Readiness;
import io.baton.agent.runtime.AgentRuntime;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A process that runs lock clients, and checks all of their locks every 20 ms until it is killed.
 */
public final class LockClientsMain {
  private static final long CHECK_INTERVAL_MILLIS = 20;

  private LockClientsMain() {}

  /**
   * Runs the clients. The arguments are the board's file, the number of this process, the
   * endpoints, and the group.
   */
  public static void main(String[] arguments) throws InterruptedException {
    SharedLockBoard board = new SharedLockBoard(Path.of(arguments[0]));
    int process = Integer.parseInt(arguments[1]);
    AgentRuntime runtime = new AgentRuntime();
    List<LockClient> lockClients = new ArrayList<>();
    for (int i = 0; i < SharedLockBoard.CLIENTS_PER_PROCESS; i++) {
      int client = process * SharedLockBoard.CLIENTS_PER_PROCESS + i;
      Agent agent =
          Agent.builder()
              .endpoints(arguments[2])
              .runtime(runtime)
              .crashWitness(false) // the test checks the expiry of a killed process's locks
              .group(arguments[3])
              .member("client-" + client)
              .readiness(Readiness.READY)
              .start();
      LockClient lockClient = new LockClient(board, process, client, agent.group().locks());
      lockClients.add(lockClient);
      new Thread(() -> run(lockClient), "client-" + client).start();
    }
    while (true) {
      lockClients.forEach(LockClient::checkLocks);
      TimeUnit.MILLISECONDS.sleep(CHECK_INTERVAL_MILLIS);
    }
  }

  private static void run(LockClient lockClient) {
    try {
      lockClient.run();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
