package io.baton.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.baton.jepsen.machine.Machines;
import io.baton.jepsen.server.Artemis;
import io.baton.jepsen.server.Kafka;
import io.baton.jepsen.server.RabbitMq;
import io.baton.jepsen.server.Server;
import io.baton.testing.Area;
import io.baton.testing.Checkout;
import io.baton.testing.Need;
import io.baton.testing.Programs;
import io.baton.testing.Release;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs each release's own tests of its published libraries against this version's jars. It runs
 * alone, because the timeouts of those tests cannot be raised. See the module's README.
 */
@Tag(Tier.SOAK)
@Tag(Area.UPGRADES)
@Isolated
final class ReleasedTestsIT {
  private static final Pattern SELECTED = Pattern.compile(System.getProperty("suites", ""));
  private static final String EXPORT =
      """
      set -o pipefail
      test ! -e "$2/exported" || exit 0
      rm -rf "$2" && mkdir -p "$2"
      git archive "$1" | tar -x -m -C "$2"
      touch "$2/exported"
      """;

  /** The tests spend much of their time waiting. */
  private final ExecutorService threads =
      Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors() + 1);

  private Machines machines;

  @BeforeEach
  void createMachines(@TempDir Path directory) {
    machines = Machines.in(directory);
  }

  @AfterEach
  void stopSuites() {
    threads.shutdownNow();
    machines.close();
    ProcessHandle.current().descendants().forEach(ProcessHandle::destroy);
  }

  @TestFactory
  List<DynamicTest> testsWithoutServersPass() throws IOException {
    return start(Map.of());
  }

  /** The fence's released tests, and all tests since 0.4.0, start their own servers. */
  @TestFactory
  @Requires({
    Need.KAFKA,
    Need.RABBITMQ,
    Need.ARTEMIS,
    Need.POSTGRES,
    Need.PGBOUNCER,
    Need.MARIADB,
    Need.GALERA,
    Need.MYSQL_5_7,
    Need.H2_2_1,
    Need.JAVA_21,
    Need.KUBERNETES
  })
  List<DynamicTest> testsWithServersPass() throws IOException, InterruptedException {
    Kafka kafka = new Kafka(machines.machine("kafka"));
    RabbitMq rabbit = new RabbitMq(machines.machine("rabbit"));
    Artemis artemis = new Artemis(machines.machine("artemis"));
    for (Server server : List.of(kafka, rabbit, artemis)) {
      server.start();
    }
    return start(
        Map.of(
            "KAFKA_BOOTSTRAP_SERVERS", kafka.address(),
            "RABBITMQ_PORT", String.valueOf(rabbit.port()),
            "ARTEMIS_URL", artemis.url()));
  }

  private List<DynamicTest> start(Map<String, String> servers) throws IOException {
    List<Suite> suites = new ArrayList<>();
    for (Release release : Release.values()) {
      suites.addAll(suitesOf(release));
    }
    suites.removeIf(suite -> !SELECTED.matcher(suite.name()).find());
    assertThat(suites).as("suites that match " + SELECTED).isNotEmpty();
    suites.sort(Comparator.comparingInt(suite -> -suite.sources().size()));
    List<DynamicTest> tests = new ArrayList<>();
    for (Suite suite : suites) {
      Future<List<String>> problems = threads.submit(() -> suite.run(servers));
      tests.add(
          dynamicTest(
              suite.name(), () -> assertThat(problems.get()).as("see %s", suite.log()).isEmpty()));
    }
    return tests;
  }

  private static List<Suite> suitesOf(Release release) throws IOException {
    Path root = Checkout.root();
    String version = release.version();
    // The release in the cache is built, so its own classes could be loaded there.
    Path sources = root.resolve("target/released-tests-" + release.commit());
    Programs.run(root, List.of("bash", "-ec", EXPORT, "-", release.commit(), sources.toString()));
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
    assertThat(rules).as("modules in %s that have no suite", file).isEmpty();
    return suites;
  }

  /** Lets the tests that read {@code target/classes} find this version's files there. */
  private static void linkClasses(MavenModule released, MavenModule successor) throws IOException {
    Path link = Files.createDirectories(released.resolve("target")).resolve("classes");
    Files.deleteIfExists(link);
    Files.createSymbolicLink(link, successor.resolve("target/classes"));
  }
}
