package io.baton.jepsen.clients;

import static io.baton.jepsen.clients.Languages.source;
import static io.baton.jepsen.clients.Languages.tool;

import io.baton.testing.Checkout;
import io.baton.testing.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A kind of PostgreSQL connection that the fence of the Python, Node or Go client accepts. */
enum FenceDriver {
  PSYCOPG2,
  PSYCOPG2_AUTOCOMMIT,
  PSYCOPG3,
  /** On psycopg 2. */
  SQLALCHEMY,
  /** On psycopg 3. */
  DJANGO,
  /** A Client of node-postgres. */
  CLIENT,
  /** A Pool of node-postgres. */
  POOL,
  PGX,
  PQ;

  static final List<FenceDriver> ONE_PER_LANGUAGE = List.of(PSYCOPG3, POOL, PGX);

  /** Builds the Go program in the directory, with the sources of Debian's drivers. */
  static void build(Path directory) throws IOException {
    Path goPath = directory.resolve("gopath");
    Path client = Files.createDirectories(goPath.resolve("src/baton"));
    Files.copy(source("go/baton.go"), client.resolve("baton.go"));
    List<String> command = new ArrayList<>(List.of("env", "CGO_ENABLED=0", "GO111MODULE=off"));
    command.addAll(List.of("GOPATH=" + goPath + ":/usr/share/gocode", tool("go"), "build"));
    command.addAll(List.of("-o", "fence", source("go/testdata/fence/main.go").toString()));
    Programs.run(directory, command);
  }

  /** Returns the command of this driver's program, given the directory of {@link #build}. */
  List<String> command(Path directory) {
    return switch (this) {
      case PSYCOPG2, PSYCOPG2_AUTOCOMMIT, PSYCOPG3, SQLALCHEMY, DJANGO ->
          List.of(
              "env",
              "PYTHONPATH=" + source("python"),
              Checkout.cache().resolve("python-postgres/bin/python").toString(),
              source("python/tests/fence.py").toString(),
              argument());
      case CLIENT, POOL ->
          List.of(
              "env",
              "NODE_PATH=" + Checkout.cache().resolve("node-postgres/node_modules"),
              tool("node"),
              source("node/tests/fence.mjs").toString(),
              argument());
      case PGX, PQ -> List.of(directory.resolve("fence").toString(), argument());
    };
  }

  String argument() {
    return name().toLowerCase(Locale.ROOT);
  }
}
