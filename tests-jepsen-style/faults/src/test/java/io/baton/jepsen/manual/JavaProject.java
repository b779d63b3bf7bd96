package io.baton.jepsen.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Testbed;
import io.baton.testing.Checkout;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * The Java project of a guide's reader, and its running instances. It has the layout that {@code
 * mvn package dependency:copy-dependencies} leaves, with the jars of the working tree.
 */
final class JavaProject {
  static final Duration TIMEOUT = Duration.ofMinutes(2);
  static final String JAVA = "java -cp 'target/classes:target/dependency/*' ";

  private final Testbed testbed;
  private final String name;
  private final Path directory;
  private final Map<String, ChildProcess> instances = new TreeMap<>();

  /** Creates a project that depends on the shaded agent and on an SLF4J provider. */
  JavaProject(Testbed testbed, String name) throws IOException {
    this.testbed = testbed;
    this.name = name;
    directory = testbed.directory().resolve(name);
    Files.createDirectories(directory.resolve("target/classes"));
    Files.createDirectories(directory.resolve("target/dependency"));
    depend("client/integrations/spring/boot-3", "baton-agent|slf4j-(api|simple)");
  }

  /** Adds the matching artifacts from among a module's own jar and those of its tests. */
  void depend(String module, String artifacts) throws IOException {
    Path target = Checkout.root().resolve(module).resolve("target");
    String classPath = Files.readString(target.resolve("test-class-path")).strip();
    try (Stream<Path> own = Files.list(target)) {
      for (Path jar :
          Stream.concat(own, Stream.of(classPath.split(":", -1)).map(Path::of)).toList()) {
        String file = jar.getFileName().toString();
        Path link = directory.resolve("target/dependency").resolve(file);
        if (file.matches("(" + artifacts + ")-\\d.*(?<!-sources|-javadoc|-tests)\\.jar")
            && !Files.exists(link)) {
          Files.createSymbolicLink(link, jar.toAbsolutePath());
        }
      }
    }
  }

  Path write(String file, String text) throws IOException {
    return Files.writeString(directory.resolve(file), text);
  }

  void compile(String className, String source) throws IOException {
    List<String> classPath = new ArrayList<>(List.of(directory + "/target/classes"));
    try (Stream<Path> jars = Files.list(directory.resolve("target/dependency"))) {
      jars.forEach(jar -> classPath.add(jar.toString()));
    }
    String[] arguments = {
      "-proc:none",
      "-parameters",
      "-d",
      classPath.get(0),
      "-cp",
      String.join(":", classPath),
      write(className + ".java", source).toString()
    };
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int exitCode = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments);
    assertThat(exitCode).as("%s", errors.toString(StandardCharsets.UTF_8)).isZero();
  }

  /** Starts a command line in the project's directory, on the machine with the instance's name. */
  ChildProcess start(String instance, String command) {
    Machine machine = testbed.machine(instance);
    ProcessBuilder builder =
        machine.command(name, List.of("sh", "-c", "exec " + command)).directory(directory.toFile());
    builder.environment().putAll(testbed.shell().environment());
    builder.environment().put("JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1");
    builder.environment().put("PATH", testbed.shell().home() + "/bin:" + System.getenv("PATH"));
    ChildProcess process = ChildProcess.start(instance, builder);
    instances.put(instance, process);
    return process;
  }

  String output(String instance) {
    return testbed.machine(instance).readLog(name);
  }

  /** Waits until one of the instances has printed a match, and fails at once if one has exited. */
  void awaitOutput(String regex, String... among) {
    Pattern pattern = Pattern.compile(regex);
    await(regex)
        .atMost(TIMEOUT)
        .failFast(() -> Stream.of(among).anyMatch(one -> !instances.get(one).isAlive()))
        .until(() -> Stream.of(among).anyMatch(one -> pattern.matcher(output(one)).find()));
  }

  /** Stops all instances, and copies their output to the test's log. */
  void stop() {
    instances.values().forEach(ChildProcess::terminate);
    instances.forEach((instance, process) -> {
      process.stop();
      testbed.machine(instance).killAll();
      System.out.printf("--- %s, instance %s%n%s", name, instance, output(instance));
    });
  }
}
