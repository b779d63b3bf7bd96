package io.baton.jepsen.supervised;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.testbed.Member;
import io.baton.jepsen.testbed.TestGroup;
import io.baton.jepsen.testbed.Testbed;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/** Two supervisors of {@code command.sh}, which detects overlapping instances by a file lock. */
public final class SupervisedGroup implements MemberPair {
  /** How long a {@link CommandShape#STOPS_SLOWLY} command takes to stop. */
  public static final Duration SLOW_STOP = Duration.ofSeconds(60);

  /** A running instance of the command, with the processes that are responsible for it. */
  public record Running(
      CommandInstance instance,
      ProcessHandle command,
      ProcessHandle guard,
      SupervisorProcess supervision) {}

  private final TestGroup group;
  private final Path directory;
  private final List<String> command;
  private final Map<String, Member> members = new HashMap<>();
  private final Map<String, SupervisorProcess> supervisions = new HashMap<>();

  /** Prepares the members of the group. {@link #awaitActiveAndStandby} starts them. */
  public SupervisedGroup(
      Testbed testbed, Path home, TestGroup group, CommandShape shape, String... options)
      throws IOException {
    this.group = group;
    this.directory = Files.createDirectory(testbed.directory().resolve(group.name()));
    Path script = directory.resolve("command.sh");
    try (InputStream content = SupervisedGroup.class.getResourceAsStream("command.sh")) {
      Files.copy(Objects.requireNonNull(content), script);
    }
    this.command =
        List.of(
            "bash",
            script.toString(),
            directory.toString(),
            shape.name(),
            "" + SLOW_STOP.toSeconds());
    for (String id : MEMBERS) {
      Machine machine = testbed.machine(group.name() + "-" + id);
      Member member = testbed.member(group.name(), id).on(machine).from(home).options(options);
      members.put(id, member);
    }
  }

  @Override
  public TestGroup group() {
    return group;
  }

  /** Returns the machine that runs the instance. */
  public Machine machine(Running running) {
    return members.get(running.instance().member()).machine();
  }

  @Override
  public String awaitActiveAndStandby() throws InterruptedException {
    return awaitRunning().instance().member();
  }

  /** Like {@link #awaitActiveAndStandby}, but returns the processes. */
  public Running awaitRunning() throws InterruptedException {
    return Await.value(
        group.name() + ": a running command and a ready standby",
        TIMEOUT,
        Duration.ofMillis(100),
        () -> {
          startMissingSupervisors();
          return running();
        });
  }

  /** Called at every poll, because a supervisor that was just killed still looks alive at first. */
  private void startMissingSupervisors() {
    for (String member : MEMBERS) {
      SupervisorProcess present = supervisions.get(member);
      if (present == null || !present.isAlive()) {
        supervisions.put(member, members.get(member).start(command));
      }
    }
  }

  private Optional<Running> running() {
    List<CommandInstance> instances = instances();
    if (instances.isEmpty() || !MEMBERS.stream().allMatch(group::isReady)) {
      return Optional.empty();
    }
    CommandInstance last = instances.get(instances.size() - 1);
    if (!group.actives().contains(last.member())
        || supervision(MemberPair.other(last.member())).presentGuard().isEmpty()) {
      return Optional.empty();
    }
    SupervisorProcess node = supervision(last.member());
    return node.descendant(last.pid())
        .flatMap(
            command -> node.presentGuard().map(guard -> new Running(last, command, guard, node)));
  }

  private SupervisorProcess supervision(String member) {
    return Objects.requireNonNull(supervisions.get(member));
  }

  /** Blocks until another instance has started after the given one, on either member. */
  public CommandInstance awaitNext(CommandInstance last) throws InterruptedException {
    return Await.value(
        group.name() + ": an instance after " + last,
        TIMEOUT,
        () -> instances().stream().skip(last.number() + 1L).findFirst());
  }

  private List<CommandInstance> instances() {
    List<String> lines = lines("starts");
    return IntStream.range(0, lines.size())
        .mapToObj(i -> CommandInstance.parse(i, lines.get(i)))
        .toList();
  }

  /** Returns the file's lines, without a last line that the command is still appending. */
  private List<String> lines(String name) {
    Path file = directory.resolve(name);
    try {
      String text = Files.exists(file) ? Files.readString(file) : "";
      return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Optional<Instant> startAfter(String member, Instant time) {
    return instances().stream()
        .filter(instance -> instance.member().equals(member))
        .map(CommandInstance::started)
        .filter(time::isBefore)
        .findFirst();
  }

  /** Only a {@link CommandShape#STOPS_SLOWLY} command records its stop, unless it is killed. */
  @Override
  public Optional<Instant> stopOf(String member) {
    return lines("stopped-" + member).stream().findFirst().map(CommandInstance::parseTime);
  }

  @Override
  public void kill(String member) {
    supervision(member).supervisor().destroyForcibly();
  }

  @Override
  public List<String> overlaps() {
    return instances().stream()
        .filter(instance -> !instance.alone())
        .map(instance -> instance + " started while another instance was alive")
        .toList();
  }
}
