package io.baton.jepsen.cluster;

import io.baton.jepsen.machine.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An unpacked Baton distribution: this version's, or that of a release to compare with. */
public record Distribution(Path home) {
  /** Returns the path of {@code bin/baton}. */
  public String launcher() {
    return home.resolve("bin/baton").toString();
  }

  /** Returns a class path with this distribution's agent, the given program and the harness. */
  public String classPathFor(Class<?> program) {
    String libraries =
        jars().stream()
            .filter(jar -> !jar.startsWith("logback-"))
            .map(jar -> home.resolve("lib").resolve(jar).toString())
            .collect(Collectors.joining(":"));
    return Stream.of(program, Distribution.class, ChildProcess.class)
        .map(type -> ":" + locationOf(type))
        .collect(Collectors.joining("", libraries, ""));
  }

  private static Path locationOf(Class<?> type) {
    return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()));
  }

  private List<String> jars() {
    try (Stream<Path> files = Files.list(home.resolve("lib"))) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(".jar"))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
