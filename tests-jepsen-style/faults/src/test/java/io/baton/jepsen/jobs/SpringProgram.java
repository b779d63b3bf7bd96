package io.baton.jepsen.jobs;

import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.spring.SpringCompiler;
import io.baton.jepsen.testbed.Testbed;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The Spring application with the jobs of Baton and ShedLock, compiled for one version of Boot. */
final class SpringProgram {
  static final String GROUP = "jobs";

  private static final List<String> SOURCES =
      List.of("ScheduledJobs.java", "JobsApplication.java", "JobWork.java", "ShedLockJobs.java");

  private final Path directory;
  private final String classPath;
  private final List<String> environment;

  /**
   * Compiles the application. Each job needs an annotated method, so those are generated.
   *
   * @param starter the starter's module: {@code boot-3} or {@code boot-4}
   */
  SpringProgram(Testbed testbed, Postgres database, List<TrialJob> jobs, String starter)
      throws IOException {
    directory = Files.createDirectory(testbed.directory().resolve("programs"));
    environment =
        List.of(
            "env",
            "BATON_ENDPOINTS=" + String.join(",", testbed.cluster().endpoints()),
            "BATON_JAVA_HOME=" + System.getProperty("java.home"),
            "TRIAL_DATABASE=" + database.url().substring("jdbc:".length()));
    String methods = jobs.stream().map(SpringProgram::method).collect(Collectors.joining("\n"));
    for (String name : SOURCES) {
      Files.writeString(directory.resolve(name), resource(name).replace("// METHODS", methods));
    }
    classPath = SpringCompiler.compile(directory, starter, SOURCES);
  }

  static String resource(String name) throws IOException {
    try (InputStream content = SpringProgram.class.getResourceAsStream(name)) {
      return new String(content.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static String method(TrialJob job) {
    return switch (job.kind()) {
      case SPRING -> runOnceMethod(job, "maxLateness = \"25s\"");
      case SPRING_RETRY ->
          runOnceMethod(
              job, "maxAttempts = 5, retryDelay = \"1s\", maxRunTime = \"${trial.max-run-time:}\"");
      // Longer than the clocks differ, as ShedLock requires, and shorter than the period.
      case SHEDLOCK -> shedLockMethod(job, job.periodSeconds() * 35 / 60);
      case SHEDLOCK_DEFAULT -> shedLockMethod(job, 0);
      case ONCE_TIMER, ONCE_CRONTAB -> "";
    };
  }

  private static String runOnceMethod(TrialJob job, String options) {
    return """
    @org.springframework.scheduling.annotation.Scheduled(cron = "%s")
    @io.baton.spring.RunOnce(name = "%s", %s)
    @org.springframework.transaction.annotation.Transactional
    public void %s() { run(); }
    """
        .formatted(job.cron(), job.name(), options, job.name());
  }

  private static String shedLockMethod(TrialJob job, int atLeastSeconds) {
    return "@jakarta.annotation.PostConstruct void %s() { shedLock.add(\"%s\", \"%s\", %d, %d); }"
        .formatted(
            job.name(), job.name(), job.cron(), atLeastSeconds, job.periodSeconds() * 50 / 60);
  }

  /** Returns the directory of the programs. */
  Path directory() {
    return directory;
  }

  /** Starts the application, with additional arguments. Its log has the name "spring". */
  ChildProcess start(Machine machine, String... arguments) {
    List<String> spring = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
    spring.addAll(List.of("-Xms128m", "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    spring.add("-Dorg.slf4j.simpleLogger.showDateTime=true");
    spring.add("-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS");
    spring.addAll(List.of("-cp", classPath, "trial.JobsApplication", "--baton.fence.enabled=true"));
    spring.addAll(List.of("--baton.group=" + GROUP, "--baton.member=spring-" + machine));
    spring.add("--spring.task.scheduling.pool.size=24");
    spring.addAll(List.of(arguments));
    return start(machine, "spring", spring);
  }

  /** Starts any program in the application's environment. */
  ChildProcess start(Machine machine, String name, List<String> program) {
    List<String> command = new ArrayList<>(environment);
    command.add("TRIAL_MACHINE=" + machine);
    command.addAll(program);
    return machine.start(name, command);
  }
}
