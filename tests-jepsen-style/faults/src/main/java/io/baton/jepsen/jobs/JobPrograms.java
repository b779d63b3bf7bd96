package io.baton.jepsen.jobs;

import io.baton.jepsen.cluster.ClusterPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The commands that every machine runs.
 *
 * @param sources the directory {@code scripts/job-faults.d}
 * @param libraries the directory with the jars of the Spring application
 * @param output the directory for the compiled application and the logs
 */
record JobPrograms(Path sources, Path libraries, Path output) {
  static final String GROUP = "jobs";

  /**
   * Compiles the Spring application. Each job needs an annotated method, so those are generated.
   */
  void compile(List<TrialJob> jobs) throws IOException {
    Path generated = output.resolve("ScheduledJobs.java");
    String template = Files.readString(sources.resolve("ScheduledJobs.java"));
    String methods = jobs.stream().map(JobPrograms::method).collect(Collectors.joining("\n"));
    Files.writeString(generated, template.replace("// METHODS", methods));
    String classPath;
    try (Stream<Path> jars = Files.list(libraries)) {
      classPath = jars.map(Path::toString).collect(Collectors.joining(":"));
    }
    int status =
        ToolProvider.findFirst("javac")
            .orElseThrow()
            .run(
                System.out,
                System.err,
                "-proc:none",
                "-parameters",
                "-cp",
                classPath,
                "-d",
                output.resolve("classes").toString(),
                generated.toString(),
                sources.resolve("JobsApplication.java").toString(),
                sources.resolve("JobWork.java").toString(),
                sources.resolve("ShedLockJobs.java").toString());
    if (status != 0) {
      throw new IllegalStateException("the Spring application does not compile");
    }
  }

  private static String method(TrialJob job) {
    return switch (job.kind()) {
      case SPRING -> runOnceMethod(job, "maxLateness = \"25s\"");
      case SPRING_RETRY -> runOnceMethod(job, "maxAttempts = 5, retryDelay = \"1s\"");
      // Longer than the clocks differ, as ShedLock requires, and shorter than the period.
      case SHEDLOCK -> shedLockMethod(job, 35);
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
    return "@jakarta.annotation.PostConstruct void %s() { shedLock.add(\"%s\", \"%s\", %d); }"
        .formatted(job.name(), job.name(), job.cron(), atLeastSeconds);
  }

  /** Returns the commands of one machine by name. */
  Map<String, List<String>> commands(String machine, List<String> jvmOptions) {
    List<String> spring = new ArrayList<>();
    spring.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    spring.addAll(jvmOptions);
    spring.addAll(List.of("-Xms128m", "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    spring.addAll(List.of("-cp", output.resolve("classes") + ":" + libraries + "/*"));
    spring.addAll(List.of("trial.JobsApplication", "--baton.fence.enabled=true"));
    spring.addAll(List.of("--baton.group=" + GROUP, "--baton.member=spring-" + machine));
    spring.add("--spring.task.scheduling.pool.size=24");

    List<String> cron = new ArrayList<>();
    cron.add(sources.resolve("private-cron.sh").toString());
    cron.add(log(machine, "cron").toString());
    cron.addAll(once(TrialJob.CRONTAB, "--every", "1m"));
    return Map.of(
        "spring",
        spring,
        "cron",
        cron,
        "once",
        once(TrialJob.TIMER, "--cron", TrialJob.TIMER.cron()));
  }

  private List<String> once(TrialJob job, String option, String schedule) {
    String baton = ClusterPlan.of(1).home().resolve("bin/baton").toString();
    return List.of(
        baton,
        "once",
        GROUP,
        job.name(),
        option,
        schedule,
        "--",
        sources.resolve("job.sh").toString());
  }

  Path log(String machine, String program) {
    return output.resolve(machine + "-" + program + ".log");
  }
}
