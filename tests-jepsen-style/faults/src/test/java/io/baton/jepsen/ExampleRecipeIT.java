package io.baton.jepsen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.supervised.GroupOperator;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Replication;
import io.baton.testing.Area;
import io.baton.testing.FreePorts;
import io.baton.testing.Tier;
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
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the Python service and recipe in {@code examples/recipe} with the distribution. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Timeout(600)
final class ExampleRecipeIT {
  private static final ClusterPlan PLAN =
      ClusterPlan.of(1).withJvmOptions("-Xmx256m", "-Xshare:auto");
  private static final Path EXAMPLE = Path.of("../../examples/recipe").toAbsolutePath();

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<Node> nodes = new ArrayList<>();
  private LocalCluster cluster;
  private GroupOperator group;
  @TempDir Path directory;

  private record Node(String name, int port, ChildProcess supervisor, Path journal, Path log) {}

  @BeforeEach
  void startCoordinator() throws InterruptedException {
    cluster = LocalCluster.started(PLAN);
    GroupSpec spec =
        GroupSpec.newBuilder()
            .setTtlMillis(15_000)
            .setCatchUpDeadlineMillis(120_000)
            .setReplication(Replication.REPLICATION_ASYNCHRONOUS)
            .build();
    group = GroupOperator.create(cluster, "journal", spec);
  }

  @AfterEach
  void stopProcesses() throws IOException {
    nodes.stream().map(Node::supervisor).filter(ChildProcess::isAlive).forEach(ChildProcess::kill9);
    cluster.close();
    for (Node node : nodes) {
      System.out.println("Log of " + node.name() + ":\n" + Files.readString(node.log()));
    }
  }

  @Test
  void theJournalSurvivesACrashASwitchoverAShutdownAndADivergence() throws Exception {
    Node a = start("a");
    write(a, "first");
    Node b = start("b");
    awaitReplica(b, a);

    a.supervisor()
        .process()
        .descendants()
        .filter(process -> process.info().commandLine().orElse("").endsWith("--read-only"))
        .forEach(ProcessHandle::destroyForcibly);
    until(() -> Files.readString(a.log()).contains("restarting the command"));
    write(a, "crash");
    assertThat(a.log()).content().containsOnlyOnce("active under epoch");

    awaitReplica(b, a);
    group.switchoverTo("b");
    write(b, "switchover");
    assertThat(append(a, "rejected")).isFalse();
    awaitReplica(a, b);

    assertThat(b.supervisor().stop()).isZero();
    write(a, "shutdown");
    assertThat(b.log()).content().doesNotContain("forced stop");

    Files.writeString(b.journal(), Files.readString(b.journal()) + "diverged\n");
    Node returned = start("b");
    awaitReplica(returned, a);
    assertThat(returned.journal()).hasContent("first\ncrash\nswitchover\nshutdown");
    assertThat(returned.log()).content().containsOnlyOnce("recipe.py follow: moved the diverged");

    // Without a successor, the coordinators keep waiting for the final offset to be reached.
    assertThat(returned.supervisor().stop()).isZero();
    write(a, "last");
    assertThat(a.supervisor().stop()).isZero();
    assertThat(group.group().getReplication().getFinalOffset()).isEqualTo(Files.size(a.journal()));
  }

  private Node start(String name) throws IOException {
    int port = FreePorts.free(1).get(0);
    Path data = directory.resolve(name);
    Path log = Files.createTempFile(directory, name, ".log");
    ProcessBuilder command =
        new ProcessBuilder(
                PLAN.home().toAbsolutePath() + "/bin/baton",
                "run",
                "journal",
                "--member=" + name,
                "--recipe=./recipe.py",
                "--address=127.0.0.1:" + port,
                "--",
                "./journal.py",
                data.toString(),
                Integer.toString(port))
            .directory(EXAMPLE.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    command.environment().put("BATON_JAVA_HOME", System.getProperty("java.home"));
    command.environment().put("BATON_ENDPOINTS", cluster.apiAddress(0));
    command.environment().put("PYTHONDONTWRITEBYTECODE", "1");
    Node node =
        new Node(name, port, ChildProcess.start(name, command), data.resolve("journal"), log);
    nodes.add(node);
    return node;
  }

  private void awaitReplica(Node replica, Node primary) {
    until(() -> Files.mismatch(replica.journal(), primary.journal()) < 0);
    until(() -> Files.readString(replica.log()).contains("following " + primary.name()));
    until(() -> group.isReady(replica.name()));
  }

  private void write(Node node, String line) {
    until(() -> append(node, line));
  }

  private boolean append(Node node, String line) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.port() + "/append"))
            .POST(HttpRequest.BodyPublishers.ofString(line))
            .build();
    return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() == 200;
  }

  private static void until(Callable<Boolean> condition) {
    await()
        .pollInSameThread()
        .ignoreExceptionsInstanceOf(IOException.class)
        .atMost(Duration.ofMinutes(2))
        .until(condition);
  }
}
