package io.baton.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.spring.BatonProperties;
import io.baton.spring.internal.ConfigurationException;
import io.baton.spring.internal.ExtendedProperties;
import io.baton.spring.internal.config.UnknownProperties;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Page;
import io.baton.testing.Release;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import io.baton.testkit.TestCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.PropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;

/**
 * Checks that the Java programs and Spring properties in the manual of 0.6.0 work with the current
 * libraries. The CLI's test of the same name checks that manual's command lines and files.
 */
@Tag(Tier.GATE)
@Tag(Area.UPGRADES)
@Requires(Need.RELEASES)
final class Manual060Test {
  private static final Path SOURCES = Release.V0_6_0.sources();

  /** The only exceptions. The changelog has the upgrade step for each. */
  private static final List<String> REMOVED_PROPERTIES =
      List.of(
          "baton.active-during-release",
          "baton.listeners.allow-message-loss",
          "baton.locks-during-shutdown",
          "baton.locks-fail-fast",
          "baton.report-liveness");

  private final List<Page> manual = Page.manualOf(Release.V0_6_0);
  @TempDir private Path directory;

  @Test
  void everyCodeBlockAndExampleCompiles() throws IOException {
    List<JavaFileObject> sources =
        JavaBlocks.of(manual, read("examples/manual/src/test/resources/surroundings.txt"));
    assertThat(sources).hasSizeGreaterThan(20);
    for (String example : List.of("scheduler", "spring-billing")) {
      try (Stream<Path> files = Files.walk(SOURCES.resolve("examples/" + example + "/src/main"))) {
        for (Path file : files.filter(each -> each.toString().matches(".*/\\w+\\.java")).toList()) {
          sources.add(JavaBlocks.source(file.toString(), Files.readString(file)));
        }
      }
    }
    for (String name : List.of("WithBaton", "Report")) {
      String file = "examples/comparison/src/main/java/io/baton/glue/" + name + ".java";
      sources.add(JavaBlocks.source(file, read(file)));
    }

    JavaBlocks.compile(sources, directory);
  }

  @Test
  void everyWholeProgramBecomesActiveAndWorks() throws Exception {
    List<String> programs = new ArrayList<>(List.of(read("examples/importer/Importer.java")));
    blocks("java").filter(block -> block.contains("void main(")).forEach(programs::add);
    assertThat(programs).hasSize(5);
    Path inbox = Files.createDirectory(directory.resolve("inbox"));
    Files.writeString(inbox.resolve("first.csv"), "a,1\n");

    try (TestCluster cluster = TestCluster.start()) {
      for (String program : programs) {
        String group = matches("\\.group\\(\"(\\w+)\"\\)", program).get(0).group(1);
        if (!program.contains(".createGroup(")) {
          cluster.createGroup(group);
        }
        Path log = directory.resolve(group + ".log");
        ProcessBuilder java =
            new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Files.writeString(directory.resolve(group + ".java"), program).toString(),
                "a",
                inbox.toString());
        java.environment().put("BATON_ENDPOINTS", cluster.endpoint());
        Process process = java.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
          await()
              .atMost(Duration.ofMinutes(2))
              .untilAsserted(
                  () -> assertThat(log).content().containsPattern("(under|rows,) epoch \\d+\n"));
        } finally {
          process.destroyForcibly().waitFor();
        }
      }
    }
  }

  @Test
  void everySpringConfigurationIsAccepted() throws IOException {
    List<String> files =
        new ArrayList<>(blocks("yaml").filter(block -> block.startsWith("baton:")).toList());
    assertThat(files).isNotEmpty();
    files.add(read("examples/spring-billing/src/main/resources/application.yaml"));

    for (String file : files) {
      bind(load(new YamlPropertySourceLoader(), file));
    }
    for (String file : blocks("properties").toList()) {
      bind(load(new PropertiesPropertySourceLoader(), file));
    }
  }

  /** A property is also bound if the reference gives its default. */
  @Test
  void everyPropertyOfTheReferenceIsAccepted() throws IOException {
    String row = "(?m)^[|-] `(baton\\.\\S+)`(?: \\| `\\S+` \\| `(\\S+)`)?";
    List<String> refused = new ArrayList<>();

    for (MatchResult property : matches(row, read("docs/reference/spring-properties.md"))) {
      String value = Objects.requireNonNullElse(property.group(2), "");
      try {
        Environment environment =
            load(new PropertiesPropertySourceLoader(), property.group(1) + "=" + value);
        if (!value.isEmpty()) {
          bind(environment);
        }
      } catch (ConfigurationException unknown) {
        refused.add(property.group(1));
      }
    }

    assertThat(refused).containsExactlyInAnyOrderElementsOf(REMOVED_PROPERTIES);
  }

  /** Reads a file as the starter does, and throws if it has an unknown key. */
  private static Environment load(PropertySourceLoader loader, String file) throws IOException {
    ConfigurableEnvironment environment = new AbstractEnvironment() {};
    byte[] bytes = file.getBytes(StandardCharsets.UTF_8);
    for (PropertySource<?> document : loader.load("manual", new ByteArrayResource(bytes))) {
      environment.getPropertySources().addFirst(document);
    }
    ConfigurationPropertySources.attach(environment);
    UnknownProperties.report(environment);
    return environment;
  }

  private static void bind(Environment environment) {
    Binder.get(environment).bindOrCreate("baton", BatonProperties.class);
    Binder.get(environment).bindOrCreate("baton", ExtendedProperties.class);
  }

  private Stream<String> blocks(String language) {
    return manual.stream().flatMap(page -> page.blocks(language).stream());
  }

  private static List<MatchResult> matches(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().toList();
  }

  private static String read(String file) throws IOException {
    return Files.readString(SOURCES.resolve(file));
  }
}
