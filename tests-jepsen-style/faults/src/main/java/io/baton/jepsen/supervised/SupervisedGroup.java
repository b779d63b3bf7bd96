package io.baton.jepsen.supervised;

import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.machine.Await;
import io.baton.proto.v1.GroupSpec;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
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

  private final SupervisedCluster stage;
  private final GroupOperator admin;
  private final Path directory;
  private final CommandShape shape;
  private final List<String> options;
  private final RandomAccessFile lifeline;
  private final Map<String, SupervisorProcess> supervisions = new LinkedHashMap<>();

  /**
   * Creates the group. {@link #awaitActiveAndStandby} starts its members.
   *
   * @param options for {@code baton run}, each as one word
   */
  public SupervisedGroup(
      SupervisedCluster stage, String name, GroupSpec spec, CommandShape shape, String... options)
      throws InterruptedException {
    this.stage = stage;
    this.admin = stage.createGroup(name, spec);
    this.directory = stage.directory().resolve(name);
    this.shape = shape;
    this.options = List.of(options);
    try (InputStream script =
        Objects.requireNonNull(SupervisedGroup.class.getResourceAsStream("command.sh"))) {
      Files.copy(script, directory.resolve("command.sh"));
      Files.createFile(directory.resolve("starts"));
      String fifo = directory.resolve("lifeline").toString();
      if (new ProcessBuilder("mkfifo", fifo).inheritIO().start().waitFor() != 0) {
        throw new IOException("mkfifo failed for " + fifo);
      }
      this.lifeline = new RandomAccessFile(fifo, "rw");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public GroupOperator admin() {
    return admin;
  }

  @Override
  public String awaitActiveAndStandby() throws InterruptedException {
    return awaitRunning().instance().member();
  }

  /** Like {@link #awaitActiveAndStandby}, but returns the processes. */
  public Running awaitRunning() throws InterruptedException {
    return Await.value(
        admin.name() + ": a running command and a ready standby",
        SupervisedCluster.TIMEOUT,
        POLL_INTERVAL,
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
        supervisions.put(member, start(member));
      }
    }
  }

  private SupervisorProcess start(String member) {
    List<String> all = new ArrayList<>(options);
    all.add("--endpoints=" + String.join(",", stage.endpoints()));
    all.add("--member=" + member);
    if (shape == CommandShape.DAEMONIZES) {
      all.add("--forking");
    }
    List<String> line = new ArrayList<>(List.of(admin.name()));
    line.addAll(stage.distribution().supported(all));
    line.addAll(List.of("--", "bash", directory.resolve("command.sh").toString()));
    line.addAll(List.of(directory.toString(), shape.name(), Long.toString(SLOW_STOP.toSeconds())));
    return SupervisorProcess.start(
        stage.distribution().home(),
        stage.site(admin.name(), member),
        member,
        line,
        directory.resolve(member + ".log"));
  }

  private Optional<Running> running() {
    List<CommandInstance> instances = instances();
    if (instances.isEmpty() || !MEMBERS.stream().allMatch(admin::isReady)) {
      return Optional.empty();
    }
    CommandInstance last = instances.get(instances.size() - 1);
    if (!admin.actives().contains(last.member())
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
        admin.name() + ": an instance after " + last,
        SupervisedCluster.TIMEOUT,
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

  @Override
  public void close() {
    supervisions.values().stream()
        .filter(SupervisorProcess::isAlive)
        .forEach(SupervisorProcess::killNode);
    try {
      lifeline.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
