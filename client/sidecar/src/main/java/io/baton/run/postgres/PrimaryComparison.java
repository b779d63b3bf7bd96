package io.baton.run.postgres;

import io.baton.run.postgres.decision.AccessDifferences;
import io.baton.run.postgres.decision.Quotation;
import io.baton.run.postgres.decision.SettingDifferences;
import io.baton.run.postgres.io.Notice;
import io.baton.run.postgres.io.Psql;
import io.baton.run.postgres.io.StateFiles;
import io.baton.run.postgres.slots.SlotWatch;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares what a standby does not get from the WAL with its primary's: the settings, the rules of
 * {@code pg_hba.conf} and {@code pg_ident.conf}, and the {@link SlotCopies slots}. Each server
 * publishes its own in files, because the replication role may not read them. Used by one thread.
 */
final class PrimaryComparison implements Upkeep.Chore {
  /** The state file with this server's settings. */
  private static final String SETTINGS_FILE = "settings";

  /** The state file with this server's {@link #RULES}. */
  private static final String RULES_FILE = "access-rules";

  /**
   * The state file with the reason for {@link #lockout}. Unlike a notice, it outlasts a restart.
   */
  private static final String LOCKOUT_FILE = "lockout";

  private static final String SETTINGS =
      """
      SELECT string_agg(name || '=' || CASE WHEN name <> ALL ('{%2$s}') THEN reset_val
          WHEN reset_val <> '' THEN 'set' ELSE '' END, chr(10) ORDER BY name)
        FROM pg_settings WHERE name = ANY ('{%1$s,%2$s,%3$s}')\
      """
          .formatted(
              String.join(",", SettingDifferences.EQUAL),
              String.join(",", SettingDifferences.PRESENT),
              String.join(",", SettingDifferences.ACCESS));

  /** Selects one line per database and user. It omits the options, which can have passwords. */
  private static final String RULES =
      """
      SELECT string_agg(concat_ws(' ', type, db, role, address, netmask, auth_method), chr(10) ORDER BY place)
          FILTER (WHERE error IS NULL),
        min(line_number) FILTER (WHERE error IS NOT NULL),
        (array_agg(error ORDER BY line_number) FILTER (WHERE error IS NOT NULL))[1]
        FROM (SELECT row_number() OVER () AS place, * FROM pg_hba_file_rules) AS rules
        LEFT JOIN unnest(database) AS db ON true LEFT JOIN unnest(user_name) AS role ON true\
      """;

  private static final int FIRST_VERSION_WITH_MAPPINGS = 15;
  private static final String MAPPINGS =
      """
      SELECT string_agg(concat_ws(' ', 'map', map_name, sys_name, pg_username), chr(10))
        FROM pg_ident_file_mappings WHERE error IS NULL\
      """;

  private final Node node;
  private final SlotCopies slots;
  private final SlotWatch watch;
  private final PrimaryServer.Link link;

  /** When the server had loaded the configuration with which a login has last worked. */
  private String loginWorkedAt = "";

  PrimaryComparison(Node node, SlotWatch watch) {
    this.watch = watch;
    link = new PrimaryServer.Link(node);
    this.node = node;
    slots = new SlotCopies(node);
  }

  @Override
  public boolean step() throws IOException, InterruptedException {
    Access own = publish(node);
    checkOwnLogin();
    String upstream = node.configuration.upstream();
    if (upstream.isEmpty()) {
      link.close();
      Notice.DIFFERENCES.write(node.data.state(), "");
      if (!node.server.state().inRecovery()) {
        Files.deleteIfExists(node.data.state(LOCKOUT_FILE));
      }
      return false;
    }
    try {
      PrimaryServer primary = link.to(upstream);
      compare(node, own, primary);
      if (!primary.query("SELECT pg_is_in_recovery()").get(0).flag(0)) {
        watch.follow(primary::query, primary.slot, () -> slots.update(primary));
      }
    } catch (IOException primaryIsDown) {
      // The previous warnings remain.
    }
    return false;
  }

  /** Returns how a promotion would lock clients out, as of the latest check, or nothing. */
  static String lockout(DataDirectory data) throws IOException {
    return join(
        StateFiles.readLine(data.state(LOCKOUT_FILE)),
        Quotation.remove(Notice.OWN_LOGIN.read(data.state())));
  }

  /** What this server has. The error says why {@code pg_hba.conf} cannot be loaded, or is empty. */
  private record Access(String settings, String rules, String error) {}

  private static Access publish(Node node) throws IOException, InterruptedException {
    Access own = read(node);
    StateFiles.write(node.data.state(SETTINGS_FILE), own.settings() + "\n");
    StateFiles.write(node.data.state(RULES_FILE), own.rules() + "\n");
    return own;
  }

  private static Access read(Node node) throws IOException, InterruptedException {
    Psql.Row rules = node.server.row(RULES);
    return new Access(
        node.server.row(SETTINGS).text(0),
        (rules.text(0) + "\n" + mappings(node)).strip(),
        rules.text(1).isEmpty()
            ? ""
            : Quotation.of(
                "pg_hba.conf cannot be loaded, because of line " + rules.text(1), rules.text(2)));
  }

  /** Compares the settings and the rules now. Any thread may call this. */
  static void compare(Node node, PrimaryServer primary) throws IOException, InterruptedException {
    compare(node, read(node), primary);
  }

  private static void compare(Node node, Access own, PrimaryServer primary)
      throws IOException, InterruptedException {
    String settings = primary.published(SETTINGS_FILE);
    String rules = own.error().isEmpty() ? primary.published(RULES_FILE) : "";
    List<String> hosts = hosts(node, primary);
    // A quotation ends the text, so the error comes last.
    String lockout =
        join(
            SettingDifferences.describeLockout(own.settings(), settings),
            AccessDifferences.describe(own.rules(), rules, hosts),
            own.error());
    synchronized (PrimaryComparison.class) {
      StateFiles.write(node.data.state(LOCKOUT_FILE), Quotation.remove(lockout) + "\n");
      // The coordinators keep an obstacle's first text, so the warning has the current one.
      Notice.DIFFERENCES.write(
          node.data.state(),
          join(
              SettingDifferences.describe(own.settings(), settings),
              AccessDifferences.describeExposure(own.rules(), rules, hosts),
              lockout));
    }
  }

  private static String join(String... texts) {
    return Stream.of(texts).filter(text -> !text.isEmpty()).collect(Collectors.joining("; "));
  }

  private static String mappings(Node node) throws IOException, InterruptedException {
    return node.configuration.version() < FIRST_VERSION_WITH_MAPPINGS
        ? ""
        : node.server.row(MAPPINGS).text(0);
  }

  /** The recipe's session outlives the rule that has admitted it, but not a restart. */
  private void checkOwnLogin() throws IOException, InterruptedException {
    String loadedAt = node.server.row("SELECT pg_conf_load_time()").text(0);
    if (loadedAt.equals(loginWorkedAt) || !node.server.catalogLock().isEmpty()) {
      return;
    }
    try {
      node.server.connect().close();
      loginWorkedAt = loadedAt;
      Notice.OWN_LOGIN.write(node.data.state(), "");
    } catch (LocalServer.RefusedException e) {
      Notice.OWN_LOGIN.write(
          node.data.state(),
          "Baton could not manage the server after a restart, and clients may be locked out too: "
              + e.getMessage());
    }
  }

  /** Returns the addresses and the names of this node and of the primary. */
  private static List<String> hosts(Node node, PrimaryServer primary)
      throws IOException, InterruptedException {
    List<String> hosts = new ArrayList<>();
    hosts.add(node.role.ownHost());
    hosts.add(primary.conninfo.replaceFirst("^host=(\\S+) .*", "$1"));
    hosts.addAll(
        primary.query("SELECT host(inet_client_addr()), host(inet_server_addr())").get(0).fields());
    return hosts;
  }
}
