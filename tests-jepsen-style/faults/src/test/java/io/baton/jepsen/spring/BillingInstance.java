package io.baton.jepsen.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.testing.FreePorts;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** One instance of the example, on its own machine. It listens to all three brokers. */
final class BillingInstance {
  private final Machine machine;
  private final int port = FreePorts.one();
  private final List<String> command = new ArrayList<>();
  private ChildProcess process;

  /** Starts the process, given the class path and the arguments that all instances share. */
  BillingInstance(
      Machine machine, String classPath, List<String> arguments, BillingDatabase database) {
    this.machine = machine;
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xms192m", "-Xmx384m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-cp", classPath, "io.baton.example.billing.BillingApplication"));
    command.addAll(arguments);
    command.addAll(
        List.of(
            "--baton.member=" + name(),
            "--billing.interval=1s",
            "--server.address=" + machine.address(),
            "--server.port=" + port,
            "--spring.datasource.url=" + database.urlFor(name()),
            "--spring.datasource.hikari.minimum-idle=2",
            "--spring.profiles.active=kafka,rabbitmq,jms"));
    start();
  }

  void start() {
    process = machine.start("billing", command);
  }

  String name() {
    return machine.name();
  }

  ChildProcess process() {
    return process;
  }

  /** Returns whether the web API serves an account from the database. */
  boolean serves() {
    assertThat(process.isAlive())
        .as("%s is running; see %s", name(), machine.log("billing"))
        .isTrue();
    try {
      URI account = URI.create("http://" + machine.address() + ":" + port + "/accounts/kafka-0");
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
}
