package io.baton.jepsen.clients;

import static io.baton.jepsen.clients.Languages.source;
import static io.baton.jepsen.clients.Languages.tool;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.clients.WorkLog.Line;
import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.proto.v1.GroupSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Two members that run one client's conformance program, which takes its orders from files. */
final class ConformanceGroup {
  enum Client {
    PYTHON,
    NODE,
    GO
  }

  final WorkLog log;
  final TestGroup group;
  private final Path directory;
  private final Map<String, SupervisorProcess> supervisors = new HashMap<>();
  private String active = "a";

  /** The demote deadline is so long that a needless wait fails a test. */
  ConformanceGroup(Testbed testbed, Client client) throws IOException, InterruptedException {
    this(
        testbed,
        client,
        GroupSpec.newBuilder().setTtlMillis(30_000).setDemoteMillis(3_600_000).build());
  }

  ConformanceGroup(Testbed testbed, Client client, GroupSpec spec)
      throws IOException, InterruptedException {
    String name = client.name().toLowerCase(Locale.ROOT);
    directory = Files.createDirectory(testbed.directory().resolve(name));
    log = new WorkLog(directory.resolve("work.log"));
    group = testbed.createGroup(name, spec);
    List<String> command = command(client);
    for (String id : List.of("a", "b")) {
      SupervisorProcess supervisor =
          testbed
              .member(name, id)
              .options("--api")
              .variable("PYTHONPATH", Languages.pythonPath())
              .variable("WORK_LOG", log.file().toString())
              .variable("BATCH", source("tests/batch.sh").toString())
              .variable("ORDERS", Files.createDirectory(directory.resolve(id)).toString())
              .startReady(command);
      supervisors.put(id, supervisor);
      group.awaitActive(active);
    }
  }

  private List<String> command(Client client) {
    return switch (client) {
      case PYTHON -> List.of(tool("python"), source("python/tests/conformance.py").toString());
      case NODE -> List.of(tool("node"), source("node/tests/conformance.mjs").toString());
      case GO -> {
        String program = directory.resolve("conformance").toString();
        Languages.go("build", "-o", program, "./internal/conformance");
        yield List.of(program);
      }
    };
  }

  /** Sends an order to the active member's program. */
  void order(String name, String text) throws IOException {
    Path staged = Files.writeString(directory.resolve("order"), text);
    Files.move(staged, directory.resolve(active).resolve(name), StandardCopyOption.ATOMIC_MOVE);
  }

  /** Begins a scenario under the "role" or a "lock", and returns the first line of its work. */
  Line begin(String kind, String scenario) throws IOException, InterruptedException {
    List<Line> earlier = log.lines();
    order(kind, scenario);
    return log.awaitAfter(
        earlier.size(),
        scenario,
        line ->
            line.kind().equals(kind) && line.detail().equals("working") && !earlier.contains(line));
  }

  void switchOver() throws InterruptedException {
    active = active.equals("a") ? "b" : "a";
    group.switchoverTo(active);
    group.awaitActive(active);
  }

  void awaitFailover() throws InterruptedException {
    active = active.equals("a") ? "b" : "a";
    group.awaitActive(active);
  }

  void revokeLock() {
    group.operator().groups().releaseLock(group.name(), "ledger");
  }

  /** Waits for the next holder, and returns the last line of the work before that has begun. */
  Line awaitSuccessor(Line work) throws InterruptedException {
    Line successor =
        log.awaitAfter(
            log.lines().indexOf(work),
            "the successor of " + work,
            line -> line.kind().equals(work.kind()) && line.detail().equals("began"));
    assertThat(supervisors.get(work.member()).descendant(work.pid()))
        .as("the earlier holder's process")
        .isPresent();
    return log.lines().stream()
        .takeWhile(line -> !line.equals(successor))
        .filter(line -> line.holder().equals(work.holder()))
        .reduce(work, (older, newer) -> newer);
  }
}
