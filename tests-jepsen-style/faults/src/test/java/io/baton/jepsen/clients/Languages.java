package io.baton.jepsen.clients;

import io.baton.testing.Checkout;
import io.baton.testing.Programs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The installed interpreters and compilers, and the sources in {@code client/local}. */
final class Languages {
  private Languages() {}

  static String tool(String name) {
    return switch (name) {
      case "node" -> Programs.get(name).toString();
      case "go" -> Checkout.cache().resolve("go/bin/go").toString();
      default -> Checkout.cache().resolve("python-services/bin").resolve(name).toString();
    };
  }

  static Path source(String path) {
    return Checkout.root().resolve("client/local").resolve(path);
  }

  /** Returns the PYTHONPATH with the client and the test programs. */
  static String pythonPath() {
    return source("python") + ":" + source("python/tests");
  }

  /** Runs a subcommand of {@code go} in the client's module. */
  static void go(String... arguments) {
    List<String> command =
        new ArrayList<>(List.of("env", "CGO_ENABLED=0", "GOFLAGS=-buildvcs=false", tool("go")));
    command.addAll(List.of(arguments));
    Programs.run(source("go"), command);
  }
}
