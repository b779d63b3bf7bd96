package io.baton.jepsen.fuzz;

import io.baton.agent.Agent;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.tls.Credentials;
import java.io.IOException;
import java.nio.file.Path;

/**
 * A service that does nothing but keep the agent's HTTP and peer ports open. It exits when its
 * standard input is closed.
 */
public final class IdleMember implements RoleListener {
  private IdleMember() {}

  static ChildProcess start(LocalCluster cluster, int httpPort, int peerPort, String credentials) {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    return ChildProcess.start(
        "agent",
        new ProcessBuilder(
                java,
                "-Xmx64m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+ExitOnOutOfMemoryError",
                "-D" + Credentials.PROPERTY + "=" + credentials,
                "-cp",
                System.getProperty("java.class.path"),
                IdleMember.class.getName(),
                cluster.apiAddress(0),
                "127.0.0.1:" + httpPort,
                "127.0.0.1:" + peerPort)
            .redirectErrorStream(true)
            .redirectOutput(cluster.directory().resolve("agent.log").toFile()));
  }

  /**
   * Runs the member. The arguments are the coordinator's address, the member's HTTP address and its
   * peer address.
   */
  public static void main(String[] args) throws IOException {
    try (Agent agent =
        Agent.builder()
            .endpoints(args[0])
            .http(args[1])
            .peers(args[2])
            .group("orders")
            .member("n1")
            .listener(new IdleMember())
            .start()) {
      agent.group().ready();
      System.in.readAllBytes();
    }
  }

  @Override
  public void onActive(Lease lease) {}

  @Override
  public void onPassive(Cause cause) {}
}
