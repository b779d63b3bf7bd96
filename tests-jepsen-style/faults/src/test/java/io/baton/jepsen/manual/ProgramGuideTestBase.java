package io.baton.jepsen.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;

/**
 * Types the manual's commands on the machines a, b and client. The tests of a class share three
 * coordinators, but each begins with a healthy cluster that has no groups.
 */
abstract class ProgramGuideTestBase {
  static final Duration TIMEOUT = Duration.ofMinutes(2);
  static final Path HOME = ClusterPlan.of(1).home();
  static final String FLOATING_IP = "10.77.9.9";

  /** The reader's program, which takes a port or HOST:PORT, and responds with its host's name. */
  private static final String APP =
      """
      #!/usr/bin/python3
      import socket, sys, wsgiref.simple_server as wsgi
      def app(environment, respond):
          respond("200 OK", [])
          return [socket.gethostname().encode()]
      if __name__ == "__main__":
          socket.getfqdn = str
          wsgi.WSGIRequestHandler.log_message = lambda *ignored: None
          host, _, port = sys.argv[-1].rpartition(":")
          wsgi.make_server(host, int(port), app).serve_forever()
      """;

  static Testbed testbed;
  static Machine a;
  static Machine b;
  static Machine client;

  final List<Process> started = new ArrayList<>();

  @BeforeAll
  static void startCluster(Testbed shared) throws InterruptedException {
    testbed = shared;
    testbed.startCluster(3);
    a = testbed.machine("a");
    b = testbed.machine("b");
    client = testbed.machine("client");
    for (Machine machine : List.of(a, b)) {
      machine.write("app.py", APP);
      machine.run("install app.py my-server; cp " + HOME + "/clients/python/baton.py .");
    }
  }

  @BeforeEach
  void requireHealthyCluster() throws InterruptedException {
    testbed.shell().awaitStatusOk();
  }

  @AfterEach
  void removeSetup() throws IOException, InterruptedException {
    started.forEach(Process::destroy);
    for (Process process : started) {
      process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }
    for (Machine machine : List.of(a, b, client)) {
      machine.killAll();
      System.out.printf("--- output on %s:%n%s%n", machine, machine.readLog("guide"));
      Files.deleteIfExists(machine.log("guide"));
    }
    testbed
        .shell()
        .run(
            "for g in $(baton groups --timeout 1m | awk '$1 ~ /^(web|jobs|front|batch|gateways|db)$/ {print $1}')"
                + "; do baton group delete $g --yes --timeout 1m; done");
  }

  static void assertStatusOk() throws InterruptedException {
    System.out.println(testbed.shell().run("baton status --timeout 1m"));
    testbed.shell().awaitStatusOk();
  }

  void startOnBoth(String group, String line) throws InterruptedException {
    start(a, line);
    group(group).awaitActive("a");
    start(b, line);
    awaitMembers(group);
  }

  static void awaitMembers(String name) {
    TestGroup group = group(name);
    await("an active member and a standby")
        .atMost(TIMEOUT)
        .until(() -> group.isReady("a") && group.isReady("b") && group.actives().size() == 1);
  }

  static void awaitResponse(String address, String expected) {
    List<String> request = List.of("curl", "-fsS", "-m", "5", "--noproxy", "*", address);
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(client.tryRun(request).output()).isEqualTo(expected));
  }

  static void awaitOutput(String text) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(a.readLog("guide") + b.readLog("guide")).contains(text));
  }

  /** Runs a CLI command. The default timeout is too short for a busy test machine. */
  static String type(Machine machine, String line) {
    String patient = line.replaceFirst("^baton (?!lock )", "baton --timeout 1m ");
    String output = machine.run(command(machine, patient));
    System.out.printf("%s$ %s%n%s%n", machine, line, output);
    return output;
  }

  void start(Machine machine, String line) {
    System.out.printf("%s$ %s%n", machine, line);
    started.add(machine.start("guide", command(machine, line)).process());
  }

  /** Returns a command that runs the line under the machine's host name, as a reader's shell. */
  private static List<String> command(Machine machine, String line) {
    String path =
        "%s/bin:%s:/usr/bin:/usr/sbin:%s/python-services/bin"
            .formatted(HOME, machine.directory(), Checkout.cache());
    String local = line.replace("192.0.2.10/24", FLOATING_IP + "/16");
    return List.of(
        "env",
        "--default-signal",
        "PATH=" + path,
        "JAVA_HOME=" + System.getProperty("java.home"),
        "BATON_ENDPOINTS=" + endpoints(),
        "ADDRESS=" + machine.address(),
        "unshare",
        "--uts",
        "--mount",
        "bash",
        "-ec",
        "hostname " + machine + "; exec " + local.replace("192.0.2.10", FLOATING_IP));
  }

  static String endpoints() {
    return String.join(",", testbed.cluster().endpoints());
  }

  static TestGroup group(String name) {
    return new TestGroup(testbed.operator(), name);
  }
}
