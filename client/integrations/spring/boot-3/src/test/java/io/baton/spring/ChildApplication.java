package io.baton.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.testkit.TestCluster;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A Spring application in a JVM of its own, which joins as member "a". */
final class ChildApplication implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofMinutes(3);

  /** Libraries whose auto-configuration would only delay the start. */
  private static final String UNUSED =
      ".*/(spring-(kafka|rabbit|amqp|jms|orm|jdbc|data)|hibernate|quartz|artemis|logback)[^/]*";

  private final Process process;
  private final Path log;
  private int requests;

  /** Starts the application with this JVM's class path, followed by the given jars. */
  ChildApplication(
      Class<?> main, TestCluster cluster, Path directory, Stream<Path> jars, String... options)
      throws IOException {
    String classPath =
        Stream.concat(
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1)),
                jars.map(Path::toString))
            .filter(jar -> !jar.matches(UNUSED))
            .collect(Collectors.joining(File.pathSeparator));
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseG1GC", // The serial collector thrashes for minutes before it fails.
                "-XX:ParallelGCThreads=1",
                "-XX:TieredStopAtLevel=1",
                "-Dbaton.endpoints=" + cluster.endpoint(),
                "-Dbaton.group=" + Instances.GROUP,
                "-Dbaton.member=a"));
    command.addAll(List.of(options));
    command.addAll(List.of("-cp", classPath, main.getName()));
    log = Files.createTempFile(directory, "application", ".log");
    process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }

  /** Writes a numbered line to the application's input, and returns the prefix of its response. */
  String send(String request) throws IOException {
    String prefix = "#" + ++requests + "# ";
    process.getOutputStream().write((prefix + request + "\n").getBytes(UTF_8));
    process.getOutputStream().flush();
    return prefix;
  }

  String ask(String request) throws IOException {
    return awaitOutput(send(request));
  }

  /** Waits for a text, and returns the rest of its line. */
  String awaitOutput(String text) throws IOException {
    await(text)
        .atMost(TIMEOUT)
        .until(() -> !process.isAlive() || Files.readString(log).contains(text));
    String output = Files.readString(log);
    assertThat(output).contains(text);
    return output.substring(output.indexOf(text) + text.length()).lines().findFirst().orElse("");
  }

  /** Sends SIGTERM. Unlike {@link Process#destroy}, this keeps the input open. */
  void terminate() {
    process.toHandle().destroy();
  }

  void awaitExit() {
    assertThat(process.onExit()).succeedsWithin(TIMEOUT);
  }

  static CompletableFuture<HttpResponse<String>> get(int port, String path) {
    return HttpClient.newHttpClient()
        .sendAsync(
            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(TIMEOUT)
                .build(),
            HttpResponse.BodyHandlers.ofString());
  }

  @Override
  public void close() throws IOException {
    process.destroyForcibly().onExit().join();
    System.out.println(Files.readString(log));
  }
}
