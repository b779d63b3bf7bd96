package io.baton.compat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A module of this version or of a release.
 *
 * @param name the module's directory, relative to the root of its source tree
 */
record MavenModule(Path root, String name, String pom) {
  /** Returns all modules of a source tree. */
  static List<MavenModule> allIn(Path root) {
    return withDescendants(root, root).toList();
  }

  private static Stream<MavenModule> withDescendants(Path root, Path directory) {
    String pom = read(directory.resolve("pom.xml")).replaceAll("(?s)<parent>.*?</parent>", "");
    MavenModule module = new MavenModule(root, root.relativize(directory).toString(), pom);
    return Stream.concat(
        Stream.of(module),
        module
            .elements("module")
            .flatMap(child -> withDescendants(root, directory.resolve(child))));
  }

  Path resolve(String path) {
    return root.resolve(name).resolve(path).normalize();
  }

  /**
   * Returns whether the module's code is published. Another module shades and publishes the
   * agent's.
   */
  boolean isPublished() {
    return name.equals("client/agent") || elements("maven.deploy.skip").anyMatch("false"::equals);
  }

  /** Returns what a released module has become in this version. */
  MavenModule successorIn(List<MavenModule> current) {
    return Stream.concat(
            current.stream().filter(each -> each.name.equals(name)),
            current.stream().filter(each -> each.artifact().equals(artifact())))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "the released library " + artifact() + " no longer exists"));
  }

  /**
   * Returns the test sources by class name, including those that the POM adds from other modules.
   */
  Map<String, Path> testSources() throws IOException {
    Map<String, Path> sources = new TreeMap<>();
    for (Path directory :
        Stream.concat(Stream.of("src/test/java"), elements("source"))
            .filter(path -> path.contains("src/test/"))
            .map(this::resolve)
            .filter(Files::exists)
            .toList()) {
      sources.putAll(sourcesIn(directory));
    }
    return sources;
  }

  /** Returns a source file, or those below a directory, by class name. */
  static Map<String, Path> sourcesIn(Path path) throws IOException {
    try (Stream<Path> files = Files.walk(path)) {
      return files
          .filter(file -> file.toString().endsWith(".java") && !file.endsWith("package-info.java"))
          .collect(Collectors.toMap(MavenModule::className, file -> file));
    }
  }

  private static String className(Path source) {
    return source.toString().replaceFirst(".*/src/\\w+/\\w+/(.*)\\.java", "$1").replace('/', '.');
  }

  /** Returns the jar of a module that has been built. */
  Path jar() {
    String version =
        read(resolve("target/maven-archiver/pom.properties"))
            .replaceFirst("(?s).*version=(\\S+).*", "$1");
    return resolve("target/" + artifact() + "-" + version + ".jar");
  }

  /** Returns the jar and the test dependencies, which {@code scripts/prove} has had Maven list. */
  String classPath() {
    return jar() + File.pathSeparator + read(resolve("target/test-class-path")).strip();
  }

  private String artifact() {
    return elements("artifactId").findFirst().orElseThrow();
  }

  private Stream<String> elements(String tag) {
    return Pattern.compile("<" + Pattern.quote(tag) + ">(.*?)</")
        .matcher(pom)
        .results()
        .map(match -> match.group(1));
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
