package io.baton.compat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;

/** Implements {@code scripts/compat tests}: finds the suites of the releases, and runs them. */
public final class ReleasedTestsMain {
  private ReleasedTestsMain() {}

  /**
   * Runs the suites, and exits with 0 if all pass.
   *
   * @param arguments the root of this version's source tree, whether to run the tests that need
   *     servers, a regular expression to find in the modules' names, and then the version and the
   *     source tree of each release
   */
  public static void main(String[] arguments)
      throws IOException, InterruptedException, ExecutionException {
    boolean withServers = Boolean.parseBoolean(arguments[1]);
    Pattern modules = Pattern.compile(arguments[2]);
    List<Suite> suites = new ArrayList<>();
    for (int i = 3; i < arguments.length; i += 2) {
      suites.addAll(suitesOf(Path.of(arguments[0]), arguments[i], Path.of(arguments[i + 1])));
    }
    suites.removeIf(suite -> !modules.matcher(suite.released().name()).find());
    if (suites.isEmpty()) {
      System.err.println("No released module with tests matches \"" + modules + "\".");
      System.exit(2);
    }
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroy)));
    suites.sort(Comparator.comparingInt(suite -> -suite.sources().size()));
    // The tests spend much of their time waiting.
    ExecutorService threads =
        Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors() + 2);
    int failed = 0;
    try {
      for (Future<Boolean> passed :
          suites.stream().map(suite -> threads.submit(() -> suite.run(withServers))).toList()) {
        failed += passed.get() ? 0 : 1;
      }
    } finally {
      threads.shutdownNow();
    }
    System.out.println((suites.size() - failed) + " suites passed, " + failed + " failed");
    System.exit(failed == 0 ? 0 : 1);
  }

  private static List<Suite> suitesOf(Path root, String version, Path sources) throws IOException {
    Path file = root.resolve("tests-jepsen-style/compat/releases/" + version + ".txt");
    Map<String, SuiteRules> rules =
        SuiteRules.parse(Files.exists(file) ? Files.readAllLines(file) : List.of());
    List<MavenModule> current = MavenModule.allIn(root);
    List<MavenModule> released = MavenModule.allIn(sources);
    SuiteCompiler compiler = new SuiteCompiler(released, current);
    List<Suite> suites = new ArrayList<>();
    for (MavenModule module : released.stream().filter(MavenModule::isPublished).toList()) {
      MavenModule successor = module.successorIn(current);
      linkClasses(module, successor);
      SuiteRules own = rules.getOrDefault(module.name(), SuiteRules.NONE);
      Map<String, Path> tests = module.testSources();
      for (String addition : own.additions()) {
        tests.putAll(MavenModule.sourcesIn(sources.resolve(addition)));
      }
      if (!tests.isEmpty()) {
        rules.remove(module.name());
        suites.add(new Suite(version, module, successor, tests, own, compiler));
      }
    }
    if (!rules.isEmpty()) {
      throw new IllegalArgumentException(
          file + " names modules that have no suite: " + rules.keySet());
    }
    return suites;
  }

  /** Lets the tests that read {@code target/classes} find this version's files there. */
  private static void linkClasses(MavenModule released, MavenModule successor) throws IOException {
    Path link = Files.createDirectories(released.resolve("target")).resolve("classes");
    Files.deleteIfExists(link);
    Files.createSymbolicLink(link, successor.resolve("target/classes"));
  }
}
