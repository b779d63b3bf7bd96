package io.baton.jepsen.upgrade;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.testing.Checkout;
import io.baton.testing.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The coordinator, the CLI and the published agent of one version.
 *
 * @param name "old" or "new", which is also the id of the version's members
 * @param sources the source tree in which the version was built
 * @param home the unpacked distribution
 */
record InstalledRelease(String name, Path sources, Path home) {
  static final Duration TIMEOUT = Duration.ofMinutes(3);

  /** The name of the published agent's jar. */
  static final String AGENT_JAR = "baton-agent-[\\d.]+(-SNAPSHOT)?\\.jar";

  static InstalledRelease of(Release release) {
    return new InstalledRelease("old", release.sources(), release.home());
  }

  static InstalledRelease current() {
    return new InstalledRelease("new", Checkout.root(), ClusterPlan.of(1).home());
  }

  /** Returns the class path of a program that embeds this version's agent. */
  String agent() throws IOException {
    return jars(sources.resolve("client/agent-shaded/target"), AGENT_JAR)
        + ":"
        + jars(home.resolve("lib"), "(slf4j-api|slf4j-simple|jspecify)-.*\\.jar");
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

  /** Returns a copy of the shell in which {@code baton} is this version's CLI. */
  OperatorShell in(OperatorShell shell) {
    return new OperatorShell(home, shell.directory(), shell.environment());
  }
}
