package io.baton.jepsen.jobs;

import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.ProcessLocation;
import io.baton.jepsen.net.FaultRepair;
import java.io.File;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The instances on one machine: the Spring application, {@code baton once --cron}, and cron. */
final class JobMachine {
  private final ProcessLocation location;
  private final JobPrograms programs;
  private final URI database;
  private final Map<String, ChildProcess> instances = new TreeMap<>();

  JobMachine(
      ProcessLocation location, JobPrograms programs, List<String> endpoints, String jdbcUrl) {
    this.programs = programs;
    this.database = URI.create(jdbcUrl.substring("jdbc:".length()));
    this.location =
        location.withEnvironment(
            Map.of(
                "BATON_ENDPOINTS", String.join(",", endpoints),
                "BATON_JAVA_HOME", System.getProperty("java.home"),
                "BATON_JAVA_OPTS", String.join(" ", location.jvmOptions()),
                "TRIAL_DATABASE", database.toString(),
                "TRIAL_MACHINE", location.advertisedHost()));
  }

  String name() {
    return location.advertisedHost();
  }

  void start() {
    programs.commands(name(), location.jvmOptions()).forEach(this::start);
  }

  private void start(String program, List<String> command) {
    ProcessBuilder builder =
        onMachine(command)
            .directory(programs.output().toFile())
            .redirectInput(new File("/dev/null"))
            .redirectErrorStream(true)
            .redirectOutput(
                ProcessBuilder.Redirect.appendTo(programs.log(name(), program).toFile()));
    builder.environment().putAll(location.environment());
    instances.put(program, ChildProcess.start(program + " on " + name(), builder));
  }

  /** Throws if an instance has exited by itself. */
  void requireRunning() {
    instances.forEach(
        (program, process) -> {
          if (!process.isAlive()) {
            throw new IllegalStateException(
                program + " has exited; see " + programs.log(name(), program));
          }
        });
  }

  /** Kills the instances and their commands. The repair starts the instances again. */
  FaultRepair kill() {
    processes().forEach(ProcessHandle::destroyForcibly);
    instances.values().forEach(ChildProcess::kill9);
    instances.clear();
    return FaultRepair.once(this::start);
  }

  /** Freezes the instances and their commands. */
  FaultRepair freeze() {
    List<ProcessHandle> frozen = processes();
    signal("-STOP", frozen);
    return FaultRepair.once(() -> signal("-CONT", frozen));
  }

  /** Drops all packets from this machine to the database. */
  FaultRepair cutDatabase() {
    databaseRule("-A");
    return FaultRepair.once(() -> databaseRule("-D"));
  }

  private void databaseRule(String action) {
    String port = Integer.toString(database.getPort());
    if (run(List.of("iptables", "-w", action, "OUTPUT", "-p", "tcp", "--dport", port, "-j", "DROP"))
        != 0) {
      throw new IllegalStateException("iptables " + action + " failed on " + name());
    }
  }

  private List<ProcessHandle> processes() {
    return instances.values().stream()
        .map(instance -> instance.process().toHandle())
        .flatMap(root -> Stream.concat(Stream.of(root), root.descendants()))
        .toList();
  }

  private void signal(String signal, List<ProcessHandle> processes) {
    List<String> command = new ArrayList<>(List.of("kill", signal));
    processes.forEach(process -> command.add(Long.toString(process.pid())));
    // The exit code is not 0 if a job's command has ended in the meantime.
    int unused = run(command);
  }

  private int run(List<String> command) {
    return ChildProcess.start(command.get(0), onMachine(command))
        .process()
        .onExit()
        .join()
        .exitValue();
  }

  private ProcessBuilder onMachine(List<String> command) {
    return new ProcessBuilder(Stream.concat(location.prefix().stream(), command.stream()).toList());
  }
}
