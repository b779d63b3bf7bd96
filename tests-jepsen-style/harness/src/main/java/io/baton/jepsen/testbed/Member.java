package io.baton.jepsen.testbed;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.machine.Machine;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Builds and starts {@code baton run} for one member. It can start the member again. */
public final class Member {
  private final Testbed testbed;
  private final String group;
  private final String id;
  private final List<String> options = new ArrayList<>();
  private final Map<String, String> environment = new HashMap<>();
  private Path home = ClusterPlan.of(1).home();
  private @Nullable Machine machine;

  /** A child of this JVM starts with SIGQUIT blocked, and Baton would pass that on. */
  private List<String> prefix = List.of("env", "--default-signal");

  Member(Testbed testbed, String group, String id) {
    this.testbed = testbed;
    this.group = group;
    this.id = id;
  }

  /** Places the member on that machine. */
  public Member on(Machine other) {
    machine = other;
    return this;
  }

  /** Adds options of {@code baton run}. */
  public Member options(String... more) {
    options.addAll(List.of(more));
    return this;
  }

  /** Sets an environment variable. */
  public Member variable(String name, String value) {
    environment.put(name, value);
    return this;
  }

  /** Puts a program in front that replaces itself with {@code baton run}, such as setpriv. */
  public Member launchedBy(List<String> program) {
    prefix = program;
    return this;
  }

  /** Uses another unpacked distribution. */
  public Member from(Path distribution) {
    home = distribution;
    return this;
  }

  /** Returns the member's id. */
  public String id() {
    return id;
  }

  /** Returns the member's machine. */
  public Machine machine() {
    return machine == null ? testbed.machine(id) : machine;
  }

  /** Returns the log of {@code baton run} and its command. */
  public Path log() {
    return machine().log(group + "." + id);
  }

  /** Starts the member with that command, which is empty for a recipe, and does not wait. */
  public SupervisorProcess start(List<String> command) {
    List<String> line = new ArrayList<>(prefix);
    line.addAll(List.of(home.resolve("bin/baton").toString(), "run", group, "--member=" + id));
    line.addAll(options);
    if (!command.isEmpty()) {
      line.add("--");
      line.addAll(command);
    }
    ProcessBuilder builder = machine().command(group + "." + id, line);
    Map<String, String> variables = builder.environment();
    variables.put("BATON_ENDPOINTS", String.join(",", testbed.cluster().endpoints()));
    variables.put("BATON_JAVA_OPTS", String.join(" ", machine().location().jvmOptions()));
    variables.putAll(environment);
    return SupervisorProcess.start(id, builder);
  }

  /** Starts the member, and waits until it is ready. */
  public SupervisorProcess startReady(List<String> command) throws InterruptedException {
    return startAndAwait(command, "ready", view -> view.isReady(id));
  }

  /** Starts the member, and waits until it is active. */
  public SupervisorProcess startActive(List<String> command) throws InterruptedException {
    return startAndAwait(command, "active", view -> view.actives().contains(id));
  }

  private SupervisorProcess startAndAwait(
      List<String> command, String state, Predicate<TestGroup> reached)
      throws InterruptedException {
    SupervisorProcess process = start(command);
    TestGroup view = new TestGroup(testbed.operator(), group);
    view.await(id + " to be " + state, () -> !process.isAlive() || reached.test(view));
    if (!process.isAlive()) {
      throw new IllegalStateException(id + " has exited:\n" + machine().readLog(group + "." + id));
    }
    return process;
  }
}
