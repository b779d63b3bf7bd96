package io.baton.jepsen.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.testbed.Testbed;
import io.baton.testing.Checkout;
import io.baton.testing.Programs;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The Spring application, {@code baton once --cron} and cron, which every machine runs. */
final class JobPrograms {
  static final String GROUP = "jobs";

  /** The libraries of the Spring Boot example that scheduling and JDBC need. */
  private static final String LIBRARIES =
      "((baton|HikariCP|postgresql|slf4j|logback|jspecify|jakarta.annotation)-|micrometer-(commons|observation)-"
          + "|spring-(aop|beans|boot|boot-autoconfigure|context|core|expression|jcl|jdbc|tx)-\\d).*";

  private static final List<String> SOURCES =
      List.of("ScheduledJobs.java", "JobsApplication.java", "JobWork.java", "ShedLockJobs.java");

  private final Path directory;
  private final String classPath;
  private final List<String> environment;
  private final Map<Machine, List<ChildProcess>> processes = new HashMap<>();

  /**
   * Compiles the Spring application. Each job needs an annotated method, so those are generated.
   */
  JobPrograms(Testbed testbed, Postgres database, List<TrialJob> jobs) throws IOException {
    directory = Files.createDirectory(testbed.directory().resolve("programs"));
    classPath = directory + ":" + String.join(":", libraries());
    environment =
        List.of(
            "env",
            "BATON_ENDPOINTS=" + String.join(",", testbed.cluster().endpoints()),
            "BATON_JAVA_HOME=" + System.getProperty("java.home"),
            "TRIAL_DATABASE=" + database.url().substring("jdbc:".length()));
    String methods = jobs.stream().map(JobPrograms::method).collect(Collectors.joining("\n"));
    for (String name :
        Stream.concat(SOURCES.stream(), Stream.of("job.sh", "private-cron.sh")).toList()) {
      try (InputStream content = JobPrograms.class.getResourceAsStream(name)) {
        String text = new String(content.readAllBytes(), StandardCharsets.UTF_8);
        Files.writeString(directory.resolve(name), text.replace("// METHODS", methods));
      }
    }
    List<String> javac = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/javac"));
    javac.addAll(
        List.of(
            "-J-XX:TieredStopAtLevel=1", "-proc:none", "-parameters", "-cp", classPath, "-d", "."));
    javac.addAll(SOURCES);
    Programs.run(directory, javac);
    Programs.run(directory, List.of("chmod", "+x", "job.sh", "private-cron.sh"));
  }

  private List<String> libraries() throws IOException {
    List<String> jars =
        new ArrayList<>(List.of(System.getProperty("java.class.path").split(":", -1)));
    jars.removeIf(jar -> !jar.matches(".*/shedlock-[^/]*\\.jar"));
    Path example = Checkout.root().resolve("examples/spring-billing/target/billing.jar");
    try (FileSystem archive = FileSystems.newFileSystem(example);
        Stream<Path> files = Files.list(archive.getPath("BOOT-INF/lib"))) {
      for (Path file :
          files.filter(one -> one.getFileName().toString().matches(LIBRARIES)).toList()) {
        jars.add(Files.copy(file, directory.resolve(file.getFileName().toString())).toString());
      }
    }
    return jars;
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

  /** Starts the programs on a machine that runs none. */
  void start(Machine machine) {
    List<String> spring = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
    spring.addAll(List.of("-Xms128m", "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    spring.addAll(List.of("-cp", classPath, "trial.JobsApplication", "--baton.fence.enabled=true"));
    spring.addAll(List.of("--baton.group=" + GROUP, "--baton.member=spring-" + machine));
    spring.add("--spring.task.scheduling.pool.size=24");
    List<String> cron =
        new ArrayList<>(List.of(directory + "/private-cron.sh", machine.log("cron").toString()));
    cron.addAll(once(TrialJob.CRONTAB, "--every", "1m"));
    processes.put(
        machine,
        List.of(
            start(machine, "spring", spring),
            start(machine, "cron", cron),
            start(machine, "once", once(TrialJob.TIMER, "--cron", TrialJob.TIMER.cron()))));
  }

  private ChildProcess start(Machine machine, String name, List<String> program) {
    List<String> command = new ArrayList<>(environment);
    command.add("TRIAL_MACHINE=" + machine);
    command.addAll(program);
    return machine.start(name, command);
  }

  private List<String> once(TrialJob job, String option, String schedule) {
    String baton = ClusterPlan.of(1).home().resolve("bin/baton").toString();
    return List.of(baton, "once", GROUP, job.name(), option, schedule, "--", directory + "/job.sh");
  }

  /** Asserts that no program has exited by itself. */
  void assertRunning() {
    processes.forEach(
        (machine, all) ->
            assertThat(all).as("the programs on %s", machine).allMatch(ChildProcess::isAlive));
  }
}
