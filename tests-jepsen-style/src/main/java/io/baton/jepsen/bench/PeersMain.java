package io.baton.jepsen.bench;

import io.baton.jepsen.cluster.Canary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** {@code scripts/bench peers}: Baton, etcd and ZooKeeper in turn, and a table of how they did. */
public final class PeersMain {
  private static final int USAGE = 2;

  private PeersMain() {}

  /** Prints the table after each round, since the next takes minutes. */
  public static void main(String[] arguments) throws Exception {
    PeersOptions options;
    try {
      options =
          PeersOptions.parse(
              Arrays.asList(arguments), Path.of(System.getProperty("baton.home", ".")));
    } catch (IllegalArgumentException wrong) {
      System.err.println("bench peers: " + wrong.getMessage() + " (try --help)");
      System.exit(USAGE);
      return;
    }
    Figures figures = new Figures();
    Series series = new Series();
    List<String> names = new ArrayList<>(options.names());
    names.removeIf(name -> !options.takesPart(name));
    try (Canary canary = Canary.start()) {
      for (String name : names) {
        try (Contender contender = contender(name, options)) {
          Course.rehearse(contender, options);
        }
      }
      for (int round = 1; round <= options.rounds(); round++) {
        Course course =
            new Course(
                figures, series, round == 1 ? options : options.later(), System.out::println);
        for (String name : names) {
          try (Contender contender = contender(name, options)) {
            course.run(contender);
          }
        }
        List<String> columns = new ArrayList<>(names);
        if (names.contains("Baton")) {
          BatonWithTls.run(course, Objects.requireNonNull(options.homes().get("Baton")));
          columns.add(1, BatonWithTls.NAME);
        }
        Table table = new Table(figures, columns);
        System.out.printf(
            "%nRound %d of %d; a thread was late by up to %.0f ms%n%n%s",
            round, options.rounds(), canary.worstMillis(), table);
        write(options, new Page(figures, series, names, table));
      }
    }
    System.exit(0);
  }

  private static Contender contender(String name, PeersOptions options) {
    return switch (name) {
      case "etcd" -> new EtcdNodes();
      case "ZooKeeper" -> new KeeperNodes();
      case RatisNodes.NAME -> new RatisNodes();
      default -> new BatonNodes(name, Objects.requireNonNull(options.homes().get(name)));
    };
  }

  private static void write(PeersOptions options, Page page) throws IOException {
    Path file = options.page();
    if (file != null) {
      Files.writeString(file, page.toString());
    }
  }
}
