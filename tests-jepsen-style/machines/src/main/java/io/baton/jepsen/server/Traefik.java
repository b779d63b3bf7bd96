package io.baton.jepsen.server;

import io.baton.jepsen.machine.Machine;
import io.baton.testing.Need;
import io.baton.testing.Programs;
import java.io.IOException;
import java.net.Socket;
import java.util.List;

/** Traefik with the entry point {@code web}, which needs {@link Need#TRAEFIK}. */
public final class Traefik extends Server {
  private final String routes;

  /** Creates a server with this dynamic configuration in YAML. */
  public Traefik(Machine machine, String configuration) {
    super(machine, "traefik");
    routes = append("routes.yaml", configuration).toString();
  }

  @Override
  public List<String> command() {
    return List.of(
        Programs.get("traefik").toString(),
        "--entrypoints.web.address=" + address(),
        "--providers.file.filename=" + routes,
        "--global.checknewversion=false",
        "--global.sendanonymoususage=false");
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
