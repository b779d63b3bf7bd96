package io.baton.jepsen.server;

import io.baton.jepsen.machine.Machine;
import io.baton.testing.Need;
import io.baton.testing.Programs;
import java.io.IOException;
import java.net.Socket;
import java.util.List;

/** HAProxy, which needs {@link Need#HAPROXY}. */
public final class Haproxy extends Server {
  /** Creates a server that has no configuration yet. */
  public Haproxy(Machine machine) {
    super(machine, "haproxy");
  }

  /** Appends to the configuration, which must listen on {@link #port}. */
  public Haproxy configure(String text) {
    append("haproxy.cfg", text);
    return this;
  }

  @Override
  public List<String> command() {
    String configuration = directory().resolve("haproxy.cfg").toString();
    return List.of(Programs.get("haproxy").toString(), "-db", "-f", configuration);
  }

  @Override
  public boolean responds() {
    try (Socket socket = new Socket(machine().address(), port())) {
      return socket.isConnected();
    } catch (IOException refused) {
      return false;
    }
  }
}
