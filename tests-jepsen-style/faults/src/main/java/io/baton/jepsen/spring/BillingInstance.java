package io.baton.jepsen.spring;

import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.ProcessSuspension;
import io.baton.testing.FreePorts;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** One instance of the example, run from its unpacked jar. It listens to all three brokers. */
final class BillingInstance implements AutoCloseable {
  private static final String MAIN_CLASS = "io.baton.example.billing.BillingApplication";

  private final String name;
  private final int port = FreePorts.free(1).get(0);
  private final ProcessBuilder command;
  private ChildProcess process;

  /** Starts the process. Its output is appended to {@code VARIANT-NAME.log}. */
  BillingInstance(
      ExampleVariant variant, String name, List<String> endpoints, BillingDatabase database) {
    this.name = name;
    Path unpacked =
        SpringTrialSettings.path("work").resolve("boot-" + variant.boot).resolve("BOOT-INF");
    String classPath = unpacked + "/classes:" + unpacked + "/lib/*";
    List<String> words = new ArrayList<>();
    words.add(SpringTrialSettings.path(variant.virtualThreads ? "java21" : "java").toString());
    words.addAll(List.of("-Xms192m", "-Xmx384m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    if (variant.isGuarded()) {
      words.addAll(List.of("-cp", classPath, MAIN_CLASS));
    } else {
      words.addAll(
          List.of(
              "-cp",
              classPath + ":" + SpringTrialSettings.path("classes"),
              MAIN_CLASS,
              "--spring.main.sources=io.baton.jepsen.spring.UnguardedLeaderCheck",
              "--baton.enabled=false",
              "--baton.fence.enabled=false"));
    }
    words.addAll(
        List.of(
            "--baton.endpoints=" + String.join(",", endpoints),
            "--baton.group=" + variant.label(),
            "--baton.member=" + name,
            "--billing.interval=1s",
            "--billing.queue=" + variant.label(),
            "--server.address=127.0.0.1",
            "--server.port=" + port,
            "--spring.datasource.url=" + database.urlFor(name),
            "--spring.datasource.hikari.minimum-idle=2",
            "--spring.kafka.consumer.group-id=" + variant.label(),
            "--spring.profiles.active=kafka,rabbitmq,jms",
            "--spring.rabbitmq.host=127.0.0.1",
            "--spring.threads.virtual.enabled=" + variant.virtualThreads));
    for (Broker broker : Broker.values()) {
      words.add(broker.argument());
    }
    Path log = SpringTrialSettings.path("logs").resolve(variant.label() + "-" + name + ".log");
    command =
        new ProcessBuilder(words)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    process = ChildProcess.start(name, command);
  }

  String name() {
    return name;
  }

  /** Returns whether the web API serves an account from the database. */
  boolean serves() {
    if (!process.isAlive()) {
      throw new IllegalStateException("instance " + name + " has exited; see its log");
    }
    try {
      URI account = URI.create("http://127.0.0.1:" + port + "/accounts/kafka-0");
      HttpURLConnection request = (HttpURLConnection) account.toURL().openConnection();
      request.setReadTimeout(30_000);
      try {
        return request.getResponseCode() == HttpURLConnection.HTTP_OK;
      } finally {
        request.disconnect();
      }
    } catch (IOException notListening) {
      return false;
    }
  }

  /** Sends SIGTERM, and does not wait. */
  void terminate() {
    process.process().destroy();
  }

  void kill() {
    process.kill9();
  }

  /** Sends SIGSTOP. Releasing the result sends SIGCONT. */
  ProcessSuspension freeze() {
    return process.freeze();
  }

  boolean hasExited() {
    return !process.isAlive();
  }

  void restart() {
    process = ChildProcess.start(name, command);
  }

  @Override
  public void close() {
    kill();
  }
}
