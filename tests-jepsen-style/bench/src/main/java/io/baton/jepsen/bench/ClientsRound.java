package io.baton.jepsen.bench;

import io.baton.jepsen.cluster.ProcessUsage;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * One round of the client benchmark, against a new development server. The programs that are
 * compared run in turns, so that a change in the machine's speed affects all of them.
 */
final class ClientsRound {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int COMMAND_RUNS = 9;
  private static final int BOOT_RUNS = 3;
  private static final String NATIVE_ACCESS = "--enable-native-access=ALL-UNNAMED";
  private static final String NO_NATIVE = "-Dio.grpc.netty.shaded.io.netty.transport.noNative=true";
  private static final String NO_JFR = "-Dio.grpc.netty.shaded.io.netty.jfr.enabled=false";

  /** The options that the launcher gives to a short command. */
  private static final List<String> CLI_OPTIONS =
      List.of(
          NATIVE_ACCESS,
          "--sun-misc-unsafe-memory-access=allow",
          NO_NATIVE,
          NO_JFR,
          "-Dio.grpc.netty.shaded.io.netty.allocator.type=unpooled",
          "-Dio.grpc.netty.shaded.io.netty.allocator.maxOrder=4",
          "-XX:TieredStopAtLevel=1",
          "-XX:CompileThresholdScaling=10",
          "-XX:+UseSerialGC",
          "-XX:-UsePerfData",
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:ArchiveRelocationMode=0");

  private final Path work;
  private final List<String> builds;
  private final String address = "127.0.0.1:" + FreePorts.consecutive(3);
  private final Map<String, Double> results = new LinkedHashMap<>();

  ClientsRound(Path work, List<String> builds) {
    this.work = work;
    this.builds = builds;
  }

  Map<String, Double> run() throws IOException, InterruptedException {
    ChildProcess server =
        QuietCommands.start(List.of(launcher(builds.get(0)), "server", "--dev", "--api", address));
    Map<String, ChildProcess> supervisors = new LinkedHashMap<>();
    try {
      for (String build : builds) {
        ChildProcess supervisor =
            QuietCommands.start(
                List.of(
                    launcher(build),
                    "-e",
                    address,
                    "run",
                    "jobs-" + supervisors.size(),
                    "--member",
                    "a",
                    "--",
                    "sleep",
                    "3599"));
        supervisors.put(build, supervisor);
        Await.until(
            "the supervised command",
            TIMEOUT,
            () -> supervisor.process().descendants().anyMatch(ClientsRound::isCommand));
      }
      measureStatus();
      measureBoot();
      measureMemory(supervisors, "Rss");
      measureMemory(supervisors, "Pss");
      measureJars();
      return results;
    } finally {
      supervisors.values().forEach(ChildProcess::stop);
      var _ = server.stop();
    }
  }

  private void measureStatus() throws InterruptedException {
    String classPath = work + "/programs.jar:" + work + "/grpc/*";
    Path archive = work.resolve("call.jsa");
    String useArchive = "-XX:SharedArchiveFile=" + archive;
    if (!Files.exists(archive)) {
      Path list = work.resolve("call.classes");
      execute(
          java(
              CLI_OPTIONS,
              "-XX:DumpLoadedClassList=" + list,
              "-cp",
              classPath,
              "clients.BareCall",
              address));
      execute(
          java(
              List.of("-Xshare:dump", NATIVE_ACCESS, "-XX:+UseSerialGC", "-Xmx256m"),
              "-XX:SharedClassListFile=" + list,
              useArchive,
              "-cp",
              classPath));
    }
    Map<String, List<String>> programs = new LinkedHashMap<>();
    builds.forEach(build -> programs.put(build, List.of(launcher(build), "status", "-e", address)));
    programs.put(
        "a bare gRPC call",
        java(CLI_OPTIONS, useArchive, "-cp", classPath, "clients.BareCall", address));
    programs.put("an empty JVM", java(CLI_OPTIONS, "-version"));
    report("`baton status`, CPU time", "s", cpuSeconds(programs, COMMAND_RUNS));
  }

  private void measureBoot() throws InterruptedException {
    String alone = "Boot start without the starter, CPU time, s";
    Map<String, List<String>> programs = new LinkedHashMap<>();
    programs.put(alone, boot("", "started"));
    builds.forEach(build -> programs.put(build, boot(":" + directory(build) + "/*", "active")));
    programs.put("a bare gRPC call", boot(":" + work + "/grpc/*", "called"));
    Map<String, Double> seconds = cpuSeconds(programs, BOOT_RUNS);
    double floor = Objects.requireNonNull(seconds.remove(alone));
    results.put(alone, floor);
    seconds.replaceAll((name, total) -> total - floor);
    report("added to a Boot start, CPU time", "s", seconds);
  }

  /**
   * Sums a field of {@code smaps_rollup} over each supervisor and its helpers, without the command.
   */
  private void measureMemory(Map<String, ChildProcess> supervisors, String field)
      throws IOException {
    Map<String, Double> megabytes = new LinkedHashMap<>();
    for (Map.Entry<String, ChildProcess> each : supervisors.entrySet()) {
      ProcessHandle supervisor = each.getValue().process().toHandle();
      Stream<ProcessHandle> helpers = supervisor.descendants().filter(child -> !isCommand(child));
      for (ProcessHandle process : Stream.concat(Stream.of(supervisor), helpers).toList()) {
        for (String line :
            Files.readAllLines(Path.of("/proc/" + process.pid() + "/smaps_rollup"))) {
          if (line.startsWith(field + ":")) {
            megabytes.merge(
                each.getKey(), Long.parseLong(line.replaceAll("\\D", "")) / 1024.0, Double::sum);
          }
        }
      }
    }
    report("`baton run` with its guard, " + field.toUpperCase(Locale.ROOT), "MB", megabytes);
  }

  private void measureJars() throws IOException {
    Map<String, Double> megabytes = new LinkedHashMap<>();
    for (String build : builds) {
      megabytes.put(build, Files.size(directory(build).resolve("agent.jar")) / 1e6);
    }
    report("the agent's jar", "MB", megabytes);
  }

  private void report(String title, String unit, Map<String, Double> values) {
    values.forEach((name, value) -> results.put(title + ", " + unit + ": " + name, value));
    if (builds.size() > 1) {
      List<Double> ordered = List.copyOf(values.values());
      results.put(title + ": × " + builds.get(1), ordered.get(0) / ordered.get(1));
    }
  }

  /** Returns the mean CPU time of each program. */
  private static Map<String, Double> cpuSeconds(Map<String, List<String>> programs, int runs)
      throws InterruptedException {
    Map<String, Double> seconds = new LinkedHashMap<>();
    for (int run = 0; run < runs; run++) {
      for (Map.Entry<String, List<String>> program : programs.entrySet()) {
        long before = ProcessUsage.exitedChildrenCpuMillis();
        execute(program.getValue());
        seconds.merge(
            program.getKey(),
            (ProcessUsage.exitedChildrenCpuMillis() - before) / 1e3 / runs,
            Double::sum);
      }
    }
    return seconds;
  }

  private static void execute(List<String> command) throws InterruptedException {
    int exitCode = QuietCommands.start(command).process().waitFor();
    if (exitCode != 0) {
      throw new IllegalStateException(String.join(" ", command) + " exited with " + exitCode);
    }
  }

  private static boolean isCommand(ProcessHandle process) {
    return Arrays.equals(process.info().arguments().orElse(new String[0]), new String[] {"3599"});
  }

  /** The two properties apply only to the bare call, because the agent's Netty is relocated. */
  private List<String> boot(String moreJars, String until) {
    String classPath = work + "/programs.jar:" + work + "/boot/*" + moreJars;
    return java(List.of(NO_NATIVE, NO_JFR), "-cp", classPath, "clients.BootStart", until, address);
  }

  private static List<String> java(List<String> options, String... arguments) {
    List<String> command = new ArrayList<>(List.of(ServerProcesses.java()));
    command.addAll(options);
    command.addAll(List.of(arguments));
    return command;
  }

  private String launcher(String build) {
    return directory(build).resolve("home/bin/baton").toString();
  }

  private Path directory(String build) {
    return work.resolve("build-" + builds.indexOf(build));
  }
}
