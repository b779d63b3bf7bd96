package io.baton.jepsen.recipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.testbed.Member;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Replication;
import io.baton.testing.Area;
import io.baton.testing.Checkout;
import io.baton.testing.FreePorts;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the Python service and recipe in {@code examples/recipe} with the distribution. */
@Tag(Tier.SOAK)
@Tag(Area.DATABASES)
@Requires(Need.PYTHON)
@WithTestbed
@Timeout(600)
final class ExampleRecipeIT {
  private static final Path EXAMPLE = Checkout.root().resolve("examples/recipe");

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private TestGroup group;

  private record Node(
      String name, String address, SupervisorProcess process, Path journal, Path log) {
    void stop() {
      process.close();
      assertThat(process.exitCode()).hasValue(0);
    }
  }

  @Test
  void theJournalSurvivesACrashASwitchoverAShutdownAndADivergence(Testbed testbed)
      throws Exception {
    testbed.startCluster(1);
    GroupSpec.Builder spec =
        GroupSpec.newBuilder().setTtlMillis(15_000).setCatchUpDeadlineMillis(120_000);
    group =
        testbed.createGroup(
            "journal", spec.setReplication(Replication.REPLICATION_ASYNCHRONOUS).build());
    Node a = start(testbed, "a");
    write(a, "first");
    Node b = start(testbed, "b");
    awaitReplica(b, a);

    a.process().node().stream()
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

    b.stop();
    write(a, "shutdown");
    assertThat(b.log()).content().doesNotContain("forced stop");

    Files.writeString(b.journal(), Files.readString(b.journal()) + "diverged\n");
    Files.delete(b.log());
    Node returned = start(testbed, "b");
    awaitReplica(returned, a);
    assertThat(returned.journal()).hasContent("first\ncrash\nswitchover\nshutdown");
    assertThat(returned.log()).content().containsOnlyOnce("recipe.py follow: moved the diverged");

    // Without a successor, the coordinators keep waiting for the final offset to be reached.
    returned.stop();
    write(a, "last");
    a.stop();
    assertThat(group.group().getReplication().getFinalOffset()).isEqualTo(Files.size(a.journal()));
  }

  private static Node start(Testbed testbed, String name) {
    Member member = testbed.member("journal", name).variable("PYTHONDONTWRITEBYTECODE", "1");
    int port = FreePorts.one();
    String address = member.machine().address() + ":" + port;
    Path data = member.machine().directory().resolve("data");
    SupervisorProcess process =
        member
            .options("--recipe=" + EXAMPLE.resolve("recipe.py"), "--address=" + address)
            .start(List.of(EXAMPLE + "/journal.py", data.toString(), Integer.toString(port)));
    return new Node(name, address, process, data.resolve("journal"), member.log());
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
        HttpRequest.newBuilder(URI.create("http://" + node.address() + "/append"))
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
