package io.baton.jepsen.recipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.ClusterPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Creates the PostgreSQL nodes of a test, and removes them afterwards. The system property {@code
 * postgres.bin} selects the directory of the programs; the default is Debian's newest.
 */
final class PostgresNodes implements BeforeEachCallback, AfterEachCallback {
  private static final boolean ROOT = System.getProperty("user.name").equals("root");

  /** The prefix of every command. PostgreSQL refuses to run as root. */
  static final List<String> AS_OWNER =
      ROOT ? List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups") : List.of();

  private final List<PostgresNode> nodes = new ArrayList<>();
  private Path directory;

  @Override
  public void beforeEach(ExtensionContext context) throws Exception {
    directory = Files.createTempDirectory("baton-postgres");
    run("cp", "-r", ClusterPlan.of(1).home().resolve("recipes").toString(), directory.toString());
    if (ROOT) {
      run("chown", "-R", "65534:65534", directory.toString());
    }
  }

  @Override
  public void afterEach(ExtensionContext context) throws Exception {
    for (PostgresNode node : nodes) {
      node.killAll();
    }
    run("chmod", "-R", "u+w", directory.toString());
    run("rm", "-rf", directory.toString());
  }

  PostgresNode empty(String member) throws Exception {
    PostgresNode node = new PostgresNode(member, directory, programs());
    nodes.add(node);
    return node;
  }

  /** Returns a primary that has the empty table {@code t}. */
  PostgresNode primary(String member) throws Exception {
    PostgresNode node = empty(member).initdb().start().promote();
    node.sql("CREATE TABLE t (n int); CHECKPOINT");
    return node;
  }

  PostgresNode replica(String member, PostgresNode primary) throws Exception {
    PostgresNode node = empty(member);
    node.run("check");
    node.follow(primary);
    return node;
  }

  private static Path programs() throws IOException {
    String chosen = System.getProperty("postgres.bin");
    if (chosen != null) {
      return Path.of(chosen);
    }
    try (Stream<Path> versions = Files.list(Path.of("/usr/lib/postgresql"))) {
      return versions.max(Comparator.naturalOrder()).orElseThrow().resolve("bin");
    }
  }

  private static void run(String... command) throws Exception {
    assertThat(new ProcessBuilder(command).start().waitFor()).as(command[0]).isZero();
  }
}
