package io.baton.jepsen.server;

import io.baton.testing.Need;
import io.baton.testing.Programs;
import java.util.List;

/** PgBouncer in transaction mode, which needs {@link Need#PGBOUNCER}. */
public final class PgBouncer extends Server {
  private static final String SETTINGS =
      """
      [databases]
      postgres = host=%1$s port=%2$d
      [pgbouncer]
      listen_addr = %1$s
      listen_port = %3$d
      unix_socket_dir =
      auth_type = trust
      auth_file = %4$s/users
      pool_mode = transaction
      default_pool_size = 40
      max_client_conn = 500
      server_idle_timeout = 3
      ignore_startup_parameters = extra_float_digits
      """;

  /** Creates a pool on the server's machine, which admits these users without a password. */
  public PgBouncer(Postgres server, List<String> users) {
    super(server.machine(), "pgbouncer");
    append("users", users.stream().map(user -> "\"" + user + "\" \"\"").toArray(String[]::new));
    append("settings", SETTINGS.formatted(machine().address(), server.port(), port(), directory()));
  }

  @Override
  public List<String> command() {
    return unprivileged(List.of(Programs.get("pgbouncer").toString(), directory() + "/settings"));
  }

  @Override
  public boolean responds() {
    return log().contains("process up");
  }
}
