package io.baton.jepsen.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.jepsen.cluster.AgentArguments;
import io.baton.jepsen.cluster.AgentMain;
import io.baton.jepsen.cluster.AgentProcess;
import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.jepsen.testbed.Testbed;
import io.baton.testing.Checkout;
import io.baton.testing.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The coordinator, the CLI and the agent of one version, on a test bed.
 *
 * @param home the unpacked distribution
 * @param program the members' program, which is always compiled for the earlier release's agent
 * @param agent the class path of this version's agent
 * @param level the highest feature level that the version supports
 */
record InstalledRelease(Testbed testbed, Path home, Path program, String agent, int level) {
  static final Duration TIMEOUT = Duration.ofMinutes(3);

  /** The name of the published agent's jar. */
  static final String AGENT_JAR = "baton-agent-[\\d.]+(-SNAPSHOT)?\\.jar";

  /** Installs an earlier release, and compiles {@link AgentMain} for its agent. */
  static InstalledRelease of(Release release, Testbed testbed) throws IOException {
    Path program = testbed.directory().resolve("program");
    Path lib = release.home().resolve("lib");
    Path harness = Checkout.root().resolve("tests-jepsen-style/harness/src/main/java");
    String[] arguments = {
      "-nowarn",
      "-proc:none",
      "-d",
      program.toString(),
      "-cp",
      jars(lib, "(baton-agent|jspecify)-.*\\.jar"),
      "-sourcepath",
      harness + ":" + Checkout.root().resolve("common/testing/src/main/java"),
      harness.resolve(AgentMain.class.getName().replace('.', '/') + ".java").toString()
    };
    assertThat(ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, arguments))
        .as("the exit code of javac")
        .isZero();
    String agent = jars(lib, "(?!slf4j-simple).*\\.jar");
    return new InstalledRelease(testbed, release.home(), program, agent, release.level());
  }

  /** Returns the current version, whose published agent runs the same program. */
  InstalledRelease current() throws IOException {
    Path distribution = ClusterPlan.of(1).home();
    String published =
        jars(Checkout.root().resolve("client/agent-shaded/target"), AGENT_JAR)
            + ":"
            + jars(distribution.resolve("lib"), "(slf4j|jspecify)-.*\\.jar");
    return new InstalledRelease(testbed, distribution, program, published, FeatureLevel.LATEST);
  }

  /** Returns a class path of the directory's files whose names match. */
  static String jars(Path directory, String pattern) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> file.getFileName().toString().matches(pattern))
          .map(Path::toString)
          .collect(Collectors.joining(":"));
    }
  }

  /** Starts a member with this version's agent, and does not wait. */
  AgentProcess startMember(AgentArguments arguments) {
    AgentProcess.Plan plan = AgentProcess.Plan.onLoopback(arguments, testbed.directory());
    return testbed.closeAfterwards(AgentProcess.start(plan.withClassPath(program + ":" + agent)));
  }

  /** Stops a coordinator gracefully, and starts it with this version. Does not wait. */
  void replaceCoordinator(int index) {
    LocalCluster cluster = testbed.cluster();
    var unused = cluster.terminate(index);
    cluster.install(index, home);
    cluster.start(index);
  }

  /**
   * Runs this version's CLI, and returns its standard output.
   *
   * @throws IllegalStateException with the standard error, if the exit code is not 0
   */
  String baton(String arguments) throws InterruptedException {
    OperatorShell shell = testbed.shell();
    return new OperatorShell(home, shell.directory(), shell.environment())
        .run("baton --timeout 60s " + arguments + " 2>errors || { cat errors; exit 1; }");
  }
}
