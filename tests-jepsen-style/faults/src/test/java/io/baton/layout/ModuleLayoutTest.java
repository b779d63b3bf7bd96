package io.baton.layout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the module dependencies that docs/internals/architecture.md describes. */
final class ModuleLayoutTest {
  private static final Path ROOT = Path.of("../..");

  /** The directories that a module's main code may depend on. The longest matching key applies. */
  private static final Map<String, List<String>> ALLOWED =
      Map.of(
          "proto", List.of(),
          "common", List.of("proto", "common"),
          "coordinator", List.of("proto", "common", "coordinator/core"),
          "client", List.of("proto", "common", "client/agent", "client/fence-jdbc"),
          "client/integrations",
              List.of("client/agent", "client/fence-jdbc", "client/integrations", "client/testkit"),
          "client/sidecar",
              List.of("common", "client/agent", "client/fence-jdbc", "client/sidecar"),
          "client/cli",
              List.of("proto", "common", "client/agent", "client/operator", "client/sidecar"),
          "client/testkit", List.of("client/agent", "coordinator"),
          "deploy", List.of("client/cli", "coordinator"),
          "examples", List.of("client/agent", "client/fence-jdbc", "client/integrations"));

  /** The libraries whose internal types other modules may use only if they are listed. */
  private static final Pattern INTERNAL_TYPE =
      Pattern.compile("io\\.baton\\.((?:agent|operator)\\.internal(?:\\.[a-z]+)*\\.[A-Z]\\w*)");

  private static final Pattern IMPORT =
      Pattern.compile("import (?:static )?(io\\.baton[a-z.]*\\.[A-Z]\\w*)");
  private static final Pattern MODULE = Pattern.compile("<module>(.*?)</module>");
  private static final Pattern ARTIFACT = Pattern.compile("<artifactId>(baton-.*?)</artifactId>");
  private static final Pattern DEPENDENCY = Pattern.compile("(?s)<dependency>(.*?)</dependency>");
  private static final Pattern IGNORED =
      Pattern.compile("(?s)<(parent|dependencyManagement|exclusions)>.*?</\\1>");

  private record Module(String directory, String artifact, List<String> dependencies) {}

  @Test
  void modulesDependOnlyOnWhatTheArchitectureAllows() {
    List<Module> modules = modulesBelow(ROOT).toList();
    Map<String, String> directories = new TreeMap<>();
    modules.forEach(module -> directories.put(module.artifact(), module.directory()));
    List<String> dependencies = new ArrayList<>();
    List<String> forbidden = new ArrayList<>();

    for (Module module : modules) {
      for (String artifact : module.dependencies()) {
        String target = directories.getOrDefault(artifact, artifact);
        String dependency = module.directory() + " -> " + target;
        dependencies.add(dependency);
        if (!isAllowed(module.directory(), target)) {
          forbidden.add(dependency);
        }
      }
    }

    assertThat(dependencies).contains("coordinator/server -> proto", "deploy -> client/cli");
    assertThat(forbidden).isEmpty();
  }

  @Test
  void modulesUseOnlyTheListedInternalTypesOfOtherModules() throws IOException {
    Set<String> used = new TreeSet<>();
    for (Path file : mainSources()) {
      Path path = ROOT.relativize(file);
      if (!path.startsWith("tests-jepsen-style")) {
        String user = path.subpath(0, 2).toString();
        matches(INTERNAL_TYPE, Files.readString(file))
            .filter(type -> !user.equals("client/" + type.substring(0, type.indexOf('.'))))
            .forEach(type -> used.add(user + " " + type));
      }
    }

    Path list = Path.of("src/test/resources/io/baton/layout/shared-types.txt");
    assertThat(used)
        .as("the internal types that %s must list", list)
        .containsExactlyInAnyOrderElementsOf(
            Files.readAllLines(list).stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList());
  }

  /** In {@code state}, a sealed type and its subtypes in other packages must name each other. */
  @Test
  void noTwoFilesOfTheProductImportEachOther() throws IOException {
    Map<String, List<String>> imports = productImports();
    imports.keySet().removeIf(type -> type.startsWith("io.baton.coordinator.state."));
    List<String> mutual = new ArrayList<>();
    imports.forEach((type, imported) ->
        imported.stream()
            .filter(other -> !packageOf(other).equals(packageOf(type)))
            .filter(other -> imports.getOrDefault(other, List.of()).contains(type))
            .forEach(other -> mutual.add(type + " <-> " + other)));

    assertThat(imports.get("io.baton.coordinator.Main")).isNotEmpty();
    assertThat(mutual).isEmpty();
  }

  /** Small circles are unavoidable: a sealed type and its subtypes name each other. */
  @Test
  void noCircleOfImportsHasMoreThanTenFiles() throws IOException {
    Map<String, List<String>> imports = productImports();
    Map<String, Set<String>> reachable = new TreeMap<>();
    for (String type : imports.keySet()) {
      reachable.put(type, new TreeSet<>());
      addImports(type, imports, reachable.get(type));
    }

    assertThat(reachable.keySet().stream().map(type -> circleOf(type, reachable)).distinct())
        .anyMatch(circle -> circle.contains("io.baton.coordinator.state.model.Entity"))
        .allSatisfy(circle -> assertThat(circle).hasSizeLessThanOrEqualTo(10));
  }

  /** Adds what the type imports, directly or not. */
  private static void addImports(String type, Map<String, List<String>> imports, Set<String> to) {
    for (String other : imports.getOrDefault(type, List.of())) {
      if (to.add(other)) {
        addImports(other, imports, to);
      }
    }
  }

  private static List<String> circleOf(String type, Map<String, Set<String>> reachable) {
    return reachable.getOrDefault(type, Set.of()).stream()
        .filter(other -> reachable.getOrDefault(other, Set.of()).contains(type))
        .toList();
  }

  /** Returns the types of Baton that each file of the product imports. */
  private static Map<String, List<String>> productImports() throws IOException {
    Map<String, List<String>> imports = new TreeMap<>();
    for (Path file : mainSources()) {
      if (isProduct(file)) {
        imports.put(
            file.toString().replaceAll("[/\\\\]", ".").replaceAll(".*main.java.|.java$", ""),
            matches(IMPORT, Files.readString(file)).toList());
      }
    }
    return imports;
  }

  private static String packageOf(String type) {
    return type.replaceFirst("\\w+$", "");
  }

  static boolean isProduct(Path path) {
    return !ROOT.relativize(path).startsWith("tests-jepsen-style");
  }

  /** Returns the source files of all modules' main code. */
  static List<Path> mainSources() throws IOException {
    List<Path> all = new ArrayList<>();
    for (Module module : modulesBelow(ROOT).toList()) {
      Path sources = ROOT.resolve(module.directory()).resolve("src/main/java");
      if (Files.exists(sources)) {
        try (Stream<Path> files = Files.walk(sources)) {
          files.filter(Files::isRegularFile).forEach(all::add);
        }
      }
    }
    return all;
  }

  private static boolean isAllowed(String from, String to) {
    if (from.startsWith("tests-jepsen-style")) {
      // The suites may use any product module, but share only the harness with each other.
      return !to.startsWith("tests-jepsen-style") || to.matches(".*/(harness|machines)");
    }
    String layer =
        new TreeMap<>(ALLOWED)
            .descendingKeySet().stream().filter(from::startsWith).findFirst().orElseThrow();
    return ALLOWED.getOrDefault(layer, List.of()).stream().anyMatch(to::startsWith);
  }

  /** Returns the modules that the POM in a directory aggregates, recursively. */
  private static Stream<Module> modulesBelow(Path directory) {
    return matches(MODULE, readPom(directory))
        .map(directory::resolve)
        .flatMap(child -> Stream.concat(Stream.of(parse(child)), modulesBelow(child)));
  }

  private static Module parse(Path directory) {
    String pom = IGNORED.matcher(readPom(directory)).replaceAll("");
    return new Module(
        ROOT.relativize(directory).toString(),
        matches(ARTIFACT, pom).findFirst().orElseThrow(),
        matches(DEPENDENCY, pom)
            .filter(dependency -> !dependency.contains("<scope>test</scope>"))
            .flatMap(dependency -> matches(ARTIFACT, dependency))
            .toList());
  }

  private static Stream<String> matches(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1));
  }

  private static String readPom(Path directory) {
    try {
      return Files.readString(directory.resolve("pom.xml"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
