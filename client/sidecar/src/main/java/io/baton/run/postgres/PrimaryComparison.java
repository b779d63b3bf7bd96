package io.baton.run.postgres;

import io.baton.run.postgres.decision.AccessDifferences;
import io.baton.run.postgres.decision.Quotation;
import io.baton.run.postgres.decision.SettingDifferences;
import io.baton.run.postgres.io.Notice;
import io.baton.run.postgres.io.Psql;
import io.baton.run.postgres.io.StateFiles;
import io.baton.run.postgres.slots.SlotWatch;
import java.io.IOException;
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

  private static final String SETTINGS =
      """
      SELECT string_agg(name || '=' || CASE WHEN name <> ALL ('{%2$s}') THEN reset_val
          WHEN reset_val <> '' THEN 'set' ELSE '' END, chr(10) ORDER BY name)
        FROM pg_settings WHERE name = ANY ('{%1$s,%2$s}')\
      """
          .formatted(
              String.join(",", SettingDifferences.EQUAL),
              String.join(",", SettingDifferences.PRESENT));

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
    String settings = node.server.row(SETTINGS).text(0);
    Psql.Row rules = node.server.row(RULES);
    StateFiles.write(node.data.state(SETTINGS_FILE), settings + "\n");
    String access = (rules.text(0) + "\n" + mappings()).strip();
    StateFiles.write(node.data.state(RULES_FILE), access + "\n");
    checkOwnLogin();
    String upstream = node.configuration.upstream();
    if (upstream.isEmpty()) {
      link.close();
      Notice.DIFFERENCES.write(node.data.state(), "");
      return false;
    }
    try {
      PrimaryServer primary = link.to(upstream);
      String differences =
          Stream.of(
                  SettingDifferences.describe(settings, primary.published(SETTINGS_FILE)),
                  rules.text(1).isEmpty()
                      ? AccessDifferences.describe(
                          access, primary.published(RULES_FILE), hosts(primary, upstream))
                      : Quotation.of(
                          "pg_hba.conf cannot be loaded, because of line " + rules.text(1),
                          rules.text(2)))
              .filter(text -> !text.isEmpty())
              .collect(Collectors.joining("; "));
      Notice.DIFFERENCES.write(node.data.state(), differences);
      if (!primary.query("SELECT pg_is_in_recovery()").get(0).flag(0)) {
        watch.follow(primary::query, primary.slot, () -> slots.update(primary));
      }
    } catch (IOException primaryIsDown) {
      // The previous warnings remain.
    }
    return false;
  }

  private String mappings() throws IOException, InterruptedException {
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
          "Baton could not manage the server after a restart: " + e.getMessage());
    }
  }

  /** Returns the addresses and the names of this node and of the primary. */
  private List<String> hosts(PrimaryServer primary, String upstream)
      throws IOException, InterruptedException {
    List<String> hosts = new ArrayList<>();
    hosts.add(node.role.ownHost());
    hosts.add(upstream.replaceFirst("^host=(\\S+) .*", "$1"));
    hosts.addAll(
        primary.query("SELECT host(inet_client_addr()), host(inet_server_addr())").get(0).fields());
    return hosts;
  }
}
