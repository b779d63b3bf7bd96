package io.baton.jepsen.recipe;

import static io.baton.jepsen.recipe.PostgresGroup.LOCAL;
import static io.baton.jepsen.recipe.PostgresGroup.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.baton.jepsen.recipe.PostgresGroup.Node;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that a {@link PostgresStyle configuration} works through a clone, a failover and a rewind,
 * or that the check names its line. The cases share the coordinator and one {@code initdb}. {@code
 * -Dstyles=REGEX} selects some of them.
 */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires({Need.ROOT, Need.NAMESPACES, Need.POSTGRES, Need.RELEASES, Need.OPENSSL, Need.LOCALES})
@WithTestbed
@Timeout(300)
final class PostgresConfigurationsIT {
  private static final String PASSWORD = "secret";

  private static PostgresGroup group;
  private static PostgresNodes unsupervised;
  private static Path template;

  private final List<Node> nodes = new ArrayList<>();

  /** Each script runs in the data directory. */
  enum Refused {
    MINIMAL_WAL(
        "conf.d/50-bulk.conf:2: wal_level",
        """
        mkdir conf.d; echo "include_dir 'conf.d'" >>postgresql.conf
        echo 'wal_level = logical' | tee conf.d/10-base.conf >conf.d/90-old.conf.disabled
        printf '%s\\r\\n' max_wal_senders=0 "WAL_LEVEL 'Minimal' # For the import." >conf.d/50-bulk.conf
        """),
    NO_SLOTS(
        "postgresql.auto.conf:1: max_replication_slots",
        """
        echo 'max_replication_slots = 4' >>postgresql.conf
        echo "max_replication_slots = '0'" >postgresql.auto.conf
        """),
    TOO_FEW_SENDERS_FOR_A_CLONE(
        "it's tuned.conf:1: max_wal_senders",
        """
        echo "include_if_exists = 'it''s tuned.conf'" >>postgresql.conf
        echo 'max_wal_senders = 1' >"it's tuned.conf"
        """),
    SILENT_STANDBY(
        "postgresql.conf:1: wal_receiver_status_interval",
        "echo 'wal_receiver_status_interval = 0s' >postgresql.conf"),
    INVALID_VALUE(
        "postgresql.conf:2: work_mem",
        "printf '%s\\n' 'work_mem = 4MB' 'work_mem = 64mb' >postgresql.conf"),
    REMOVED_SETTING("postgresql.conf\" line 1", "echo 'wal_keep_segments = 64' >postgresql.conf"),
    SYNTAX_ERROR("postgresql.conf\" line 1", "echo 'listen_addresses = *' >postgresql.conf"),
    MISSING_INCLUDE("postgresql.conf:1: include", "echo \"include 'site.conf'\" >postgresql.conf");

    final String location;
    final String script;

    Refused(String location, String script) {
      this.location = location;
      this.script = script;
    }
  }

  @BeforeAll
  static void createTemplate(Testbed testbed) throws InterruptedException {
    group = new PostgresGroup(testbed);
    unsupervised = new PostgresNodes(testbed);
    template = new Postgres(testbed.machine("template"), PASSWORD).initdb("fsync = off").data();
  }

  @AfterEach
  void killNodes() {
    nodes.stream().filter(Node::isRunning).forEach(Node::kill);
  }

  @ParameterizedTest
  @EnumSource
  void aConfigurationSurvivesACloneAFailoverAndARejoin(PostgresStyle style, Testbed testbed)
      throws Exception {
    assumeTrue(style.name().matches(System.getProperty("styles", ".*")));
    group.baton("group delete db --yes");
    eventually(() -> testbed.operator().groups().list().isEmpty());
    group.baton("group create db --replication synchronous --ttl 5s --last-standby-timeout 1m");
    Node a = node("a", style);
    a.shell("cp -a %s data; cd data\n%s".formatted(template, style.onPrimary));
    await(a.start(), "SELECT pg_is_in_recovery()", "f");
    a.awaitPrimary().sql("BEGIN READ WRITE; CREATE TABLE t AS SELECT 1 AS n; COMMIT");

    Node b = node("b", style).start();
    await(b, "TABLE t", "1");
    b.awaitInSync();

    a.shell("kill -STOP " + a.sql("SELECT pid FROM pg_stat_replication"));
    a.sql("BEGIN READ WRITE; SET synchronous_commit = local; INSERT INTO t VALUES (-9); COMMIT");
    a.kill();
    b.awaitPrimary().sql("BEGIN READ WRITE; INSERT INTO t VALUES (2); COMMIT");

    await(a.start(), "SELECT sum(n) FROM t", "3");
    a.awaitInSync();
    assertThat(a.log()).contains("Rewound");
    for (Node node : nodes) {
      assertThat(node.sql("SELECT " + style.inEffect)).as(node.id).isEqualTo("t");
    }
    eventually(() -> b.status().getWarning().isEmpty());
  }

  @ParameterizedTest
  @EnumSource
  void theCheckNamesTheLineAndChangesNothing(Refused refused) throws Exception {
    PostgresNode node = unsupervised.empty("refused");
    node.shell("cp -a %s data; cd data\n%s".formatted(template, refused.script));
    String listing = "find data -printf '%p %T@\\n'";
    String before = node.shell(listing);

    assertThat(node.call("check").expect(1)).contains(refused.location);

    assertThat(node.shell(listing)).isEqualTo(before);
  }

  private Node node(String name, PostgresStyle style) {
    Node node = group.node(name + List.of(PostgresStyle.values()).indexOf(style));
    nodes.add(node);
    node.server = new Postgres(node.machine, PASSWORD);
    node.shell("cd %s; template=%s\n%s".formatted(LOCAL, template, style.onEachNode));
    return node.with("PGPASSWORD", PASSWORD)
        .with("LOCPATH", LOCAL)
        .withArguments(
            "-D",
            style == PostgresStyle.CONFIGURATION_DIRECTORY ? LOCAL : node.server.data().toString(),
            "--port=" + node.server.port(),
            "-h",
            node.machine.address());
  }

  private static void await(Node node, String query, String expected) {
    try {
      eventually(
          () -> !node.isRunning() || node.server.trySql(query).output().strip().equals(expected));
      assertThat(node.isRunning()).isTrue();
    } catch (RuntimeException | AssertionError e) {
      throw new AssertionError(node.id + " has no result for " + query + ":\n" + node.log(), e);
    }
  }
}
