package io.baton.jepsen.programs;

import io.baton.jepsen.cluster.Distribution;
import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.supervised.ContainmentOption;
import java.io.File;
import java.lang.ProcessBuilder.Redirect;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Builds and starts {@code baton run} for one member of a scenario. It logs to {@code ID.log}. */
final class MemberBuilder {
  private final Scenario scenario;
  private final String id;
  private final List<String> options = new ArrayList<>();
  private final Map<String, String> environment = new HashMap<>();

  /** A child of this JVM starts with SIGQUIT blocked, and Baton would pass that on. */
  private List<String> prefix = List.of("env", "--default-signal");

  private Distribution distribution = Scenario.DISTRIBUTION;

  MemberBuilder(Scenario scenario, String id) {
    this.scenario = scenario;
    this.id = id;
  }

  /** Adds options, each as one word: {@code --name} or {@code --name=value}. */
  MemberBuilder options(String... more) {
    options.addAll(List.of(more));
    return this;
  }

  MemberBuilder at(ContainmentOption level) {
    return options(level.option());
  }

  MemberBuilder warm(String onActive, String onPassive) {
    return options("--warm", "--on-active=" + onActive, "--on-passive=" + onPassive);
  }

  MemberBuilder variable(String name, String value) {
    environment.put(name, value);
    return this;
  }

  /** Puts a program in front that replaces itself with {@code baton run}. */
  MemberBuilder launchedBy(List<String> program) {
    prefix = program;
    return this;
  }

  MemberBuilder from(Installation installation) {
    distribution = installation.distribution();
    return variable("JAVA_HOME", installation.javaHome().toString());
  }

  /** Returns the command line up to, but not including, {@code --}. */
  List<String> line() {
    List<String> line =
        Tools.concat(prefix, distribution.launcher(), "run", scenario.admin().name());
    line.addAll(List.of("--endpoints=" + scenario.coordinator().endpoint(), "--member=" + id));
    line.addAll(distribution.supported(options));
    return line;
  }

  /** Starts the member, and does not wait. */
  SupervisorProcess start(List<String> command) {
    List<String> line = Tools.concat(line(), "--");
    line.addAll(command);
    ProcessBuilder builder =
        new ProcessBuilder(line)
            .directory(scenario.directory().toFile())
            .redirectInput(new File("/dev/null"))
            .redirectErrorStream(true)
            .redirectOutput(Redirect.appendTo(scenario.file(id + ".log").toFile()));
    builder.environment().putAll(environment);
    SupervisorProcess member = SupervisorProcess.start(id, builder);
    scenario.closeAfterwards(member::killNode);
    return member;
  }

  /** Starts the member, and waits until it is ready. */
  SupervisorProcess startReady(List<String> command) {
    SupervisorProcess member = start(command);
    Scenario.await(id + " is ready")
        .failFast(id + " has exited", () -> !member.isAlive())
        .until(() -> scenario.admin().isReady(id));
    return member;
  }

  /** Starts the member, and waits until it is active. */
  SupervisorProcess startActive(List<String> command) {
    SupervisorProcess member = start(command);
    Scenario.await(id + " is active")
        .failFast(id + " has exited", () -> !member.isAlive())
        .until(() -> scenario.admin().actives().contains(id));
    return member;
  }
}
