package io.baton.run.postgres;

import io.baton.run.postgres.io.Programs;
import io.baton.run.postgres.io.Psql;
import io.baton.run.postgres.io.Request;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The role with which a replica connects to its primary. It need not be a superuser. */
final class ReplicationRole {
  /** What {@code pg_rewind} and the recipe's queries need, besides the attribute REPLICATION. */
  private static final String FILE_FUNCTIONS =
      "pg_ls_dir(text, boolean, boolean), pg_stat_file(text, boolean), pg_read_binary_file(text),"
          + " pg_read_binary_file(text, bigint, bigint, boolean)";

  /** Empty if the replica connects as the recipe does locally. */
  private final String name;

  private final boolean usesPasswordFile;

  /** This member's {@code --address}. */
  private final String address;

  private final Programs programs;

  ReplicationRole(Request request, Programs programs) {
    this.programs = programs;
    address = request.get("BATON_ADDRESS");
    name = request.get("BATON_POSTGRES_REPLICATION_USER");
    usesPasswordFile = !name.isEmpty() && !request.get("PGPASSFILE").isEmpty();
  }

  /**
   * Returns the connection string for a primary. libpq takes the password and the TLS settings from
   * the environment, also in the WAL receiver, so they appear in no file or command line.
   * PostgreSQL needs the database to synchronize logical slots. The kernel sends no keepalive while
   * a status message is unacknowledged, so only the user timeout ends the connection to a dead
   * host.
   */
  String conninfo(String host, String port) {
    return "host=%s port=%s keepalives_idle=5 keepalives_interval=2 keepalives_count=5 tcp_user_timeout=15000 dbname=%s%s"
        .formatted(
            host,
            port,
            Psql.conninfoValue(programs.database()),
            name.isEmpty() ? "" : " user=" + Psql.conninfoValue(name));
  }

  /** Returns the host under which the other members reach this one. */
  String ownHost() {
    return address.replaceFirst(":[0-9]+$", "").replaceAll("[\\[\\]]", "");
  }

  /** Returns the connection string with which the other members reach this one. */
  String ownConninfo() {
    return conninfo(ownHost(), address.substring(address.lastIndexOf(':') + 1));
  }

  /**
   * Returns the server's variables. The local superuser's password would hide the password file.
   */
  Map<String, String> serverVariables() {
    return usesPasswordFile ? Map.of("PGPASSWORD", "") : Map.of();
  }

  /** Returns the variables of a program that connects to the primary. */
  Map<String, String> clientVariables() {
    Map<String, String> variables = programs.clientVariables();
    variables.putAll(serverVariables());
    return variables;
  }

  /** Grants the role its privileges on a primary. Returns a warning, or an empty string. */
  String grant(LocalServer primary, int version) throws IOException, InterruptedException {
    if (name.isEmpty()) {
      return "";
    }
    List<Psql.Row> found =
        primary.rows(
            """
            SELECT quote_ident(rolname), rolsuper OR rolreplication,
              pg_has_role(oid, 'pg_read_all_stats', 'USAGE')
                AND has_function_privilege(oid, 'pg_ls_dir(text, boolean, boolean)', 'EXECUTE') AND %s
            FROM pg_roles WHERE rolname = %s\
            """
                .formatted(
                    version < 15 ? "true" : "has_parameter_privilege(oid, 'log_statement', 'SET')",
                    Psql.literal(name)));
    if (found.isEmpty() || !found.get(0).flag(1)) {
      return "the role " + name + " must exist, with LOGIN and REPLICATION";
    } else if (!found.get(0).flag(2)) {
      // Version 14 lets only a superuser run CHECKPOINT, but the start of a backup has that effect.
      String functions = version < 15 ? ", pg_start_backup(text, boolean, boolean)" : "";
      String roles = version < 15 ? "" : ", pg_checkpoint";
      String role = found.get(0).text(0);
      String quiet =
          " \\; GRANT SET ON PARAMETER " + String.join(", ", Psql.QUIET.keySet()) + " TO " + role;
      primary.execute(
          "GRANT EXECUTE ON FUNCTION %s%s TO %s \\; GRANT pg_read_all_stats%s TO %3$s%s"
              .formatted(FILE_FUNCTIONS, functions, role, roles, version < 15 ? "" : quiet));
    }
    return "";
  }
}
