package io.baton.jepsen.server;

import io.baton.jepsen.machine.Machine;
import io.baton.testing.FreePorts;
import io.baton.testing.Need;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;

/** RabbitMQ with the user and password "guest", which needs {@link Need#RABBITMQ}. */
public final class RabbitMq extends Server {
  /** Debian's wrapper on the PATH would use the user "rabbitmq" and the system's directories. */
  private static final String PROGRAM = "/usr/lib/rabbitmq/bin/rabbitmq-server";

  private final int distributionPort = FreePorts.one();
  private final int mapperPort = FreePorts.one();

  /** Creates a broker that is not running yet. Erlang's port mapper ends with the machine. */
  public RabbitMq(Machine machine) {
    super(machine, "rabbitmq");
    append("rabbitmq.conf", "listeners.tcp.1 = " + address(), "loopback_users = none");
    append("rabbitmq-env.conf");
  }

  @Override
  public List<String> command() {
    String home = directory().toString();
    return List.of(
        "env",
        "HOME=" + home,
        // The script then replaces itself with the node, so that signals reach the node.
        "RUNNING_UNDER_SYSTEMD=true",
        "ERL_EPMD_ADDRESS=127.0.0.1",
        "ERL_EPMD_PORT=" + mapperPort,
        "ERL_AFLAGS=-kernel inet_dist_use_interface {127,0,0,1}"
            + " +sbwt none +sbwtdcpu none +sbwtdio none",
        "RABBITMQ_NODENAME=rabbit@localhost",
        "RABBITMQ_DIST_PORT=" + distributionPort,
        "RABBITMQ_LOGS=-",
        "RABBITMQ_CONF_ENV_FILE=" + home + "/rabbitmq-env.conf",
        "RABBITMQ_CONFIG_FILE=" + home + "/rabbitmq.conf",
        "RABBITMQ_ADVANCED_CONFIG_FILE=" + home + "/advanced.config",
        "RABBITMQ_ENABLED_PLUGINS_FILE=" + home + "/plugins",
        "RABBITMQ_MNESIA_BASE=" + home + "/data",
        "RABBITMQ_LOG_BASE=" + home + "/log",
        PROGRAM);
  }

  @Override
  public boolean responds() {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(machine().address(), port()), 1_000);
      return true;
    } catch (IOException notYet) {
      return false;
    }
  }
}
