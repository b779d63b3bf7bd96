package io.baton.jepsen.manual;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.OperatorShell;
import io.baton.testing.Area;
import io.baton.testing.FreePorts;
import io.baton.testing.Need;
import io.baton.testing.Page;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Follows the README and the tutorial as a reader does. It saves their programs, enters their
 * commands, and compares the output with the {@code text} block below each command. It skips Maven,
 * and changes only the ports. It runs alone, because the pages use the default TTL and timeout.
 */
@Isolated
@Tag(Tier.SOAK)
@Tag(Area.OPERATIONS)
@Requires({Need.PYTHON, Need.CURL})
final class WalkthroughIT {
  private static final Pattern PROGRAM = Pattern.compile("public class (\\w+)");

  /** Matches a command that changes nothing, which a reader repeats until its output is there. */
  private static final Pattern QUERY =
      Pattern.compile("(grep|curl|latest|baton (status|members|history|explain))\\b.*\n");

  private final int port = FreePorts.consecutive(10);
  @TempDir Path clone;

  /** Imitates a clone that has been built, and configures its cluster with free ports. */
  @BeforeEach
  void prepareClone() throws IOException, InterruptedException {
    for (String name : List.of("pom.xml", "proto", "common", "coordinator", "client", "deploy")) {
      Files.createSymbolicLink(clone.resolve(name), Page.ROOT.resolve(name).toRealPath());
    }
    Files.createDirectory(clone.resolve("scripts"));
    for (String name : List.of("scripts/cluster", "scripts/lib.sh")) {
      Files.copy(Page.ROOT.resolve(name), clone.resolve(name), COPY_ATTRIBUTES);
    }
    shell()
        .run(
            """
            mkdir -p .baton-cluster examples/scheduler/target
            touch examples/scheduler/target/built
            dir=$PWD/.baton-cluster bash -c 'source scripts/lib.sh && write_config local %d %d %d && order_bootstrap'
            """
                .formatted(port + 1, port + 4, port + 7));
  }

  @AfterEach
  void stopCluster() throws InterruptedException {
    shell().run("unset BATON_CLUSTER_DIR; test ! -e .baton-cluster || scripts/cluster down");
  }

  private OperatorShell shell() {
    return new OperatorShell(clone.resolve("deploy/target/baton"), clone, Map.of());
  }

  @ParameterizedTest
  @ValueSource(strings = {"README.md", "docs/tutorial.md"})
  void thePageWorksAsWritten(String page) throws IOException, InterruptedException {
    List<Page.Block> blocks = Page.of(Page.ROOT.resolve(page)).blocks();
    try (Terminal terminal = new Terminal(clone)) {
      terminal.enter("export BATON_COLUMNS=120 no_proxy=127.0.0.1");
      for (int i = 0; i < blocks.size(); i++) {
        Page.Block block = blocks.get(i);
        Matcher program = PROGRAM.matcher(block.code());
        if (block.language().equals("java") && program.find()) {
          Files.writeString(clone.resolve(program.group(1) + ".java"), block.code());
        } else if (block.language().equals("sh") && !block.code().startsWith("mvn ")) {
          boolean hasOutput = i + 1 < blocks.size() && blocks.get(i + 1).language().equals("text");
          follow(
              terminal,
              block.code().replace("8080", Integer.toString(port)),
              new ShownOutput(hasOutput ? blocks.get(i + 1).code() : ""));
        }
      }
      assertThat(terminal.enter("jobs -pr")).as("processes that the page left running").isBlank();
    }
  }

  private static void follow(Terminal terminal, String commands, ShownOutput shown)
      throws IOException, InterruptedException {
    if (QUERY.matcher(commands).matches()) {
      await()
          .pollInSameThread()
          .pollInterval(Duration.ofSeconds(2))
          .atMost(Duration.ofMinutes(5))
          .untilAsserted(() -> enter(terminal, commands, shown));
    } else {
      enter(terminal, commands, shown);
    }
  }

  private static void enter(Terminal terminal, String commands, ShownOutput shown)
      throws IOException, InterruptedException {
    String output = terminal.enter(commands);
    System.out.print("$ " + commands + output);
    assertThat(output).as("%s", commands).doesNotContain(Terminal.FAILED);
    assertThat(shown.missingFrom(output)).as("%s%s", commands, output).isEmpty();
    for (String pasted : output.lines().filter(line -> line.startsWith("export ")).toList()) {
      terminal.enter(pasted);
    }
  }
}
