package io.baton.jepsen.clients;

import static io.baton.jepsen.supervised.MemberPair.MEMBERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.clients.WorkLog.Line;
import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.server.Redis;
import io.baton.jepsen.testbed.Member;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import io.baton.proto.v1.GroupSpec;
import io.baton.testing.FreePorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Two members that run a {@link Program} under {@code baton run --api}. Not thread-safe. */
final class ProgramGroup {
  static final Duration TTL = Duration.ofSeconds(6);
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  /** The process that works under the active role, and those that are responsible for it. */
  record Holder(Line line, ProcessHandle worker, SupervisorProcess supervision, Machine machine) {}

  private final TestGroup group;
  private final WorkLog log;
  private final Path childFlag;
  private final List<String> command = new ArrayList<>();
  private final Map<String, Member> members = new HashMap<>();
  private final Map<String, SupervisorProcess> supervisions = new HashMap<>();
  private final List<WebClient> webClients = new ArrayList<>();

  /** Prepares the members. {@link #awaitWork} starts them. */
  ProgramGroup(Testbed testbed, Program program) throws IOException, InterruptedException {
    String name = program.groupName();
    Path directory = Files.createDirectory(testbed.directory().resolve(name));
    group = testbed.createGroup(name, GroupSpec.newBuilder().setTtlMillis(TTL.toMillis()).build());
    log = new WorkLog(directory.resolve("work.log"));
    childFlag = directory.resolve("start-child");
    command.addAll(program.command(directory));
    String broker = program == Program.CELERY ? startBroker(testbed) : "";
    for (String id : MEMBERS) {
      Machine machine = testbed.machine(name + "-" + id);
      int port = FreePorts.one();
      members.put(
          id,
          testbed
              .member(name, id)
              .on(machine)
              .options("--api", "--restart-window=1s")
              .variable("PYTHONPATH", Languages.pythonPath())
              .variable("WORK_LOG", log.file().toString())
              .variable("CHILD", Languages.source("tests/child.sh").toString())
              .variable("CHILD_FLAG", childFlag.toString())
              .variable("BROKER", broker)
              .variable("HOST", machine.address())
              .variable("PORT", "" + port));
      if (program.servesHttp()) {
        InetSocketAddress server = new InetSocketAddress(machine.location().harnessHost(), port);
        webClients.add(testbed.closeAfterwards(new WebClient(server)));
      }
    }
  }

  private static String startBroker(Testbed testbed) throws InterruptedException {
    Redis redis = new Redis(testbed.machine("broker"), "save \"\"");
    redis.start();
    return "redis://" + redis.address();
  }

  /** Hides the socket from the program, so that its client grants every request. */
  ProgramGroup inLocalMode() {
    command.addAll(0, List.of("env", "-u", "BATON_SOCKET", "BATON_LOCAL=1"));
    return this;
  }

  TestGroup group() {
    return group;
  }

  WorkLog log() {
    return log;
  }

  /** While this file exists, each holder of the role starts a subprocess that works too. */
  Path childFlag() {
    return childFlag;
  }

  List<WebClient> webClients() {
    return webClients;
  }

  /** Starts missing supervisors, and waits until both members serve and all kinds of work go on. */
  void awaitWork() throws InterruptedException {
    Await.value(
        group.name() + ": two ready members",
        TIMEOUT,
        Duration.ofMillis(200),
        () -> Optional.of(MEMBERS).filter(all -> all.stream().filter(this::isUp).count() == 2));
    int count = log.lines().size();
    for (String kind : List.of("role", "lock", "job")) {
      log.awaitAfter(count, "work of the kind " + kind, line -> line.kind().equals(kind));
    }
    for (WebClient client : webClients) {
      client.awaitResponse();
    }
  }

  private boolean isUp(String member) {
    SupervisorProcess present = supervisions.get(member);
    if (present == null || !present.isAlive()) {
      supervisions.put(member, Objects.requireNonNull(members.get(member)).start(command));
    }
    return group.isReady(member);
  }

  /** Returns a process that has just worked under the role, or whose subprocess has. */
  Holder awaitHolder(boolean withChild) throws InterruptedException {
    while (true) {
      Line line =
          log.awaitNext(
              "a holder of the role",
              next -> next.isRole() && next.detail().equals("child") == withChild);
      SupervisorProcess supervision = Objects.requireNonNull(supervisions.get(line.member()));
      Optional<ProcessHandle> worker = supervision.descendant(line.pid());
      assertNoViolations();
      if (worker.isPresent() && group.actives().contains(line.member())) {
        Machine machine = Objects.requireNonNull(members.get(line.member())).machine();
        return new Holder(line, worker.get(), supervision, machine);
      }
    }
  }

  void kill() {
    supervisions.values().forEach(SupervisorProcess::killNode);
  }

  void assertNoViolations() {
    assertThat(WorkChecker.violations(log.lines())).as("violations in %s", log.file()).isEmpty();
  }
}
