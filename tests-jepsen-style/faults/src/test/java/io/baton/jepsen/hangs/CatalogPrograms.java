package io.baton.jepsen.hangs;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.Distribution;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.spring.SpringCompiler;
import io.baton.jepsen.testbed.Testbed;
import io.baton.testing.Checkout;
import io.baton.testing.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds some of the catalog's programs, and starts the peer and the database that they use. */
final class CatalogPrograms {
  private static final Path SOURCES = CatalogEntry.DIRECTORY.resolve("programs");
  private static final String PYTHON = "/usr/bin/python3";

  private final Testbed testbed;
  private final Path directory;
  private final Machine peer;
  private final String springClassPath;
  private final @Nullable Postgres database;

  CatalogPrograms(Testbed testbed, List<CatalogEntry> entries)
      throws IOException, InterruptedException {
    this.testbed = testbed;
    directory = Files.createDirectory(testbed.directory().resolve("programs"));
    List<Path> files;
    try (Stream<Path> sources = Files.list(SOURCES)) {
      files = new ArrayList<>(sources.toList());
    }
    files.add(Checkout.root().resolve("client/local/python/baton.py"));
    files.add(Checkout.root().resolve("client/local/node/baton.mjs"));
    for (Path file : files) {
      Files.copy(file, directory.resolve(file.getFileName()));
    }
    List<String> javaFiles =
        files.stream()
            .map(f -> f.getFileName().toString())
            .filter(f -> f.endsWith(".java"))
            .toList();
    springClassPath =
        entries.stream().anyMatch(CatalogEntry::embedsAgent)
            ? SpringCompiler.compile(directory, "boot-3", javaFiles)
            : "";
    if (entries.stream().anyMatch(entry -> entry.language().equals("go"))) {
      String go = Checkout.cache().resolve("go/bin/go").toString();
      Programs.run(
          SOURCES,
          List.of("env", "CGO_ENABLED=0", go, "build", "-buildvcs=false", "-o", file("api-go")));
    }
    peer = testbed.machine("peer");
    peer.start("peer", List.of(PYTHON, file("peer.py")));
    Await.until(
        "the peer", Duration.ofMinutes(1), () -> peer.readLog("peer").contains("listening"));
    if (entries.stream().anyMatch(CatalogEntry::usesDatabase)) {
      database = testbed.closeAfterwards(Postgres.start(testbed.machine("database")));
      database.sql("CREATE TABLE work (id serial, epoch bigint)");
    } else {
      database = null;
    }
  }

  Postgres database() {
    return Objects.requireNonNull(database);
  }

  /** Returns the environment that every program on that machine gets. */
  Map<String, String> variables(Machine machine) {
    Map<String, String> variables = new HashMap<>();
    variables.put("BATON_ENDPOINTS", String.join(",", testbed.cluster().endpoints()));
    variables.put("PEER", "http://" + peer.address() + ":8080/" + machine.name());
    variables.put("no_proxy", "*");
    variables.put("NO_PROXY", "*");
    if (database != null) {
      variables.put("DATABASE", database.url());
    }
    return variables;
  }

  List<String> command(CatalogEntry entry) {
    String first = entry.arguments().get(0);
    List<String> program =
        switch (entry.language()) {
          case "java" -> java(plainClassPath(), first);
          case "spring" -> java(springClassPath, first);
          case "python" -> List.of(PYTHON, file(first));
          case "go" -> List.of(file("api-go"), first);
          default -> List.of(entry.language(), file(first));
        };
    return Stream.concat(program.stream(), entry.arguments().stream().skip(1)).toList();
  }

  private String plainClassPath() {
    Distribution distribution = new Distribution(ClusterPlan.of(1).home());
    return directory + ":" + distribution.classPathFor(org.postgresql.Driver.class);
  }

  private static List<String> java(String classPath, String main) {
    return List.of(
        System.getProperty("java.home") + "/bin/java",
        "-Xms32m",
        "-Xmx512m",
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "-cp",
        classPath,
        "catalog." + main);
  }

  private String file(String name) {
    return directory.resolve(name).toString();
  }
}
