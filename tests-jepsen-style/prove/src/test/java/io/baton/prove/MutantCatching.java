package io.baton.prove;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.baton.testing.Area;
import io.baton.testing.Checkout;
import io.baton.testing.Need;
import io.baton.testing.Programs;
import io.baton.testing.Tier;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Injects each known bug of {@code tests-jepsen-style/mutants}, and expects its catcher to report
 * it. A crash does not count, and neither does an invariant that the mutant does not list. {@code
 * -Dmutant=REGEX} selects mutants by name.
 *
 * <p>Each kind of mutant has two classes, which take its mutants in turn, so that two lanes get
 * about the same work.
 */
@Tag(Tier.SOAK)
@Tag(Area.MUTANTS)
abstract class MutantCatching {
  private static final Path ROOT = Checkout.root();
  private static final String SIMULATION = "tests-jepsen-style/simulation";
  private static final String FAULTS = "tests-jepsen-style/faults";
  private static final String SELECTED = System.getProperty("mutant", ".*");

  /** All mutants begin at one seed, so that they share most of their runs without the bug. */
  private static final String FIRST_SEED = "1";

  /** The time in which some seed must catch a mutant. Most need only the first few seeds. */
  private static final String BUDGET_MINUTES = "5";

  private static final Duration TIMEOUT = Duration.ofMinutes(20);
  private static final Pattern VIOLATION =
      Pattern.compile("(?m)^(?:(\\w+) broken at |violation of ([a-z ]+): )");

  private final Set<List<String>> cleanSeeds = new HashSet<>();
  private final boolean simulated;
  private final int half;
  @TempDir Path directory;

  private record Result(int exitCode, String output) {}

  /**
   * Selects half of the mutants of one kind.
   *
   * @param simulated whether the mutants' catcher is the simulation
   * @param half 1 or 2
   */
  MutantCatching(boolean simulated, int half) {
    this.simulated = simulated;
    this.half = half;
  }

  @TestFactory
  Stream<DynamicTest> everyMutantIsCaught() throws IOException {
    // Similar catchers take a similar time.
    List<Map.Entry<String, Mutant>> ofKind =
        Mutant.all().entrySet().stream()
            .filter(mutant -> mutant.getValue().isSimulated() == simulated)
            .sorted(Comparator.comparing(mutant -> mutant.getValue().catcher()))
            .toList();
    List<Map.Entry<String, Mutant>> selected =
        IntStream.iterate(half - 1, i -> i < ofKind.size(), i -> i + 2)
            .mapToObj(ofKind::get)
            .filter(mutant -> mutant.getKey().matches(SELECTED))
            .toList();
    if (selected.isEmpty()) {
      return Stream.of(
          dynamicTest(
              "another class has the selected mutants",
              () -> assertThat(Mutant.all().keySet()).anyMatch(name -> name.matches(SELECTED))));
    }
    return selected.stream()
        .map(mutant ->
            dynamicTest(mutant.getKey(), () -> expectCaught(mutant.getKey(), mutant.getValue())));
  }

  private void expectCaught(String name, Mutant mutant) throws Exception {
    List<String> words = List.of(mutant.catcher().split(" ", -1));
    List<String> options = words.subList(1, words.size());
    switch (words.get(0)) {
      case "simulation" -> expectCaughtBySimulation(mutant, options);
      case "script" -> expectCaughtBySimulation(mutant, withScript(name, options));
      case "torture" -> {
        Path classes = compile(mutant, FAULTS);
        ModuleJvm jvm = jvm(FAULTS, Set.of(Need.NAMESPACES), distributionWith(classes));
        // A slow recovery would end the run before the bug shows.
        List<String> patient = new ArrayList<>(options);
        patient.addAll(List.of("--seed", FIRST_SEED, "--bound-seconds", "240"));
        expectViolation(
            mutant, run(jvm, List.of(classes), "io.baton.jepsen.torture.TortureMain", patient));
      }
      case "test" -> expectCaughtByTest(mutant, words.get(1), words.get(2));
      default -> throw new IllegalArgumentException("unknown catcher " + mutant.catcher());
    }
  }

  /**
   * Runs one seed after another, up to the first violation. That seed must pass without the bug, or
   * it would prove nothing.
   */
  private void expectCaughtBySimulation(Mutant mutant, List<String> options) throws Exception {
    List<String> search = new ArrayList<>(options);
    search.addAll(
        List.of(
            "--seed", FIRST_SEED, "--minutes", BUDGET_MINUTES, "--threads", "1", "--until-broken"));
    Result result = simulate(List.of(compile(mutant, SIMULATION)), search);
    expectViolation(mutant, result);

    String seed = result.output().replaceAll("(?s).*? broken at .*? of seed (\\d+).*", "$1");
    List<String> control = new ArrayList<>(options);
    control.addAll(List.of("--seed", seed));
    expectClean(control);
  }

  private static List<String> withScript(String name, List<String> options) throws IOException {
    Path file = ROOT.resolve("tests-jepsen-style/mutants/schedules/" + name + ".txt");
    List<String> scripted = new ArrayList<>(options);
    scripted.addAll(List.of("--schedule", Files.readString(file).replace('\n', ' ').strip()));
    return scripted;
  }

  private void expectClean(List<String> options) throws Exception {
    if (cleanSeeds.add(options)) {
      Result clean = simulate(List.of(), options);
      assertThat(clean.exitCode()).as("without the bug: " + clean.output()).isZero();
    }
  }

  private void expectCaughtByTest(Mutant mutant, String tier, String test) throws Exception {
    String file = test.split("#", -1)[0] + ".class";
    Path type;
    try (Stream<Path> files = Files.find(ROOT, 20, (path, attributes) -> path.endsWith(file))) {
      type = ROOT.relativize(files.findAny().orElseThrow());
    }
    String[] moduleAndClass = type.toString().split("/target/test-classes/|\\.class$", -1);
    Path classes = compile(mutant, moduleAndClass[0]);
    List<String> options =
        Selection.TAGGED_TIERS.contains(tier)
            ? distributionWith(classes)
            : List.of(ModuleJvm.QUICK_START);
    Path results = classes.resolveSibling("results");
    Result result =
        run(
            jvm(moduleAndClass[0], Set.of(Need.NAMESPACES), options),
            List.of(classes),
            ForkMain.class.getName(),
            List.of(results.toString(), tier, "", test, moduleAndClass[1].replace('/', '.')));

    assertThat(Files.readAllLines(results)).anyMatch(line -> line.startsWith(Outcome.FAILED));
    assertThat(result.output()).containsAnyOf(mutant.caughtBy().toArray(String[]::new));
  }

  private static void expectViolation(Mutant mutant, Result result) {
    List<String> violated =
        VIOLATION
            .matcher(result.output())
            .results()
            .map(match -> match.group(1) != null ? match.group(1) : match.group(2))
            .toList();
    assertThat(violated)
        .withFailMessage("expected %s, but got %s: %s", mutant.caughtBy(), violated, result)
        .containsAnyElementsOf(mutant.caughtBy());
    assertThat(result.exitCode()).isEqualTo(1);
  }

  private Result simulate(List<Path> overrides, List<String> options) throws Exception {
    ModuleJvm jvm = jvm(SIMULATION, Set.of(), List.of(ModuleJvm.QUICK_START));
    return run(jvm, overrides, "io.baton.simulation.SimulationMain", options);
  }

  private Result run(ModuleJvm jvm, List<Path> overrides, String mainClass, List<String> arguments)
      throws Exception {
    Path log = directory.resolve("catcher.log");
    int code = LoggedCommand.run(jvm.builder(overrides, mainClass, arguments), log, TIMEOUT);
    return new Result(code, Files.readString(log));
  }

  /** Compiles only the changed files, and returns the directory of their classes. */
  private Path compile(Mutant mutant, String module) throws IOException {
    Path work = Files.createTempDirectory(directory, "mutant");
    Path classes = Files.createDirectory(work.resolve("classes"));
    List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", classes.toString()));
    arguments.addAll(List.of("-cp", jvm(module, Set.of(), List.of()).classPath(List.of())));
    for (Map.Entry<String, String> source : mutant.sources(ROOT).entrySet()) {
      Path file = work.resolve(Path.of(source.getKey()).getFileName());
      arguments.add(Files.writeString(file, source.getValue()).toString());
    }
    runTool("javac", arguments);
    return classes;
  }

  /** Returns the property that selects a distribution with those of the classes that it ships. */
  private List<String> distributionWith(Path classes) throws Exception {
    Path home = classes.resolveSibling("baton");
    Programs.run(ROOT, List.of("cp", "-rH", System.getProperty("baton.home"), home.toString()));
    boolean changed = false;
    try (DirectoryStream<Path> jars =
        Files.newDirectoryStream(home.resolve("lib"), "baton-*.jar")) {
      for (Path jar : jars) {
        if (containsAny(jar, classes)) {
          runTool(
              "jar", List.of("--update", "--file", jar.toString(), "-C", classes.toString(), "."));
          changed = true;
        }
      }
    }
    if (!changed) {
      return List.of();
    }
    // The AppCDS archive only shortens the starts, and its training times out on a busy machine.
    LoggedCommand.run(
        new ProcessBuilder(home.resolve("bin/baton").toString(), "server", "--prepare"),
        directory.resolve("prepare.log"),
        TIMEOUT);
    return List.of("-Dbaton.home=" + home);
  }

  private static boolean containsAny(Path jar, Path classes) throws IOException {
    try (ZipFile entries = new ZipFile(jar.toFile());
        Stream<Path> files = Files.walk(classes)) {
      return files
          .filter(Files::isRegularFile)
          .anyMatch(file -> entries.getEntry(classes.relativize(file).toString()) != null);
    }
  }

  private static void runTool(String name, List<String> arguments) {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output, true);
    ToolProvider tool = ToolProvider.findFirst(name).orElseThrow();
    int code = tool.run(writer, writer, arguments.toArray(String[]::new));
    assertThat(code).as(name + ": " + output).isZero();
  }

  private ModuleJvm jvm(String module, Set<Need> needs, List<String> options) {
    return new ModuleJvm(ROOT.resolve(module), needs, options, directory);
  }
}
