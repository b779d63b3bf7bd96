package io.baton.jepsen.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.server.Postgres;
import io.baton.jepsen.testbed.Testbed;
import io.baton.testing.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The Spring application, {@code baton once --cron} and cron, which every machine runs. */
final class JobPrograms {
  private final SpringProgram spring;
  private final Path directory;
  private final Map<Machine, List<ChildProcess>> processes = new HashMap<>();

  JobPrograms(Testbed testbed, Postgres database, List<TrialJob> jobs) throws IOException {
    spring = new SpringProgram(testbed, database, jobs, "boot-3");
    directory = spring.directory();
    for (String script : List.of("job.sh", "private-cron.sh")) {
      Files.writeString(directory.resolve(script), SpringProgram.resource(script));
      Programs.run(directory, List.of("chmod", "+x", script));
    }
  }

  /** Starts the programs on a machine that runs none. */
  void start(Machine machine) {
    List<String> cron =
        new ArrayList<>(List.of(directory + "/private-cron.sh", machine.log("cron").toString()));
    cron.addAll(once(TrialJob.CRONTAB, "--every", "1m"));
    processes.put(
        machine,
        List.of(
            spring.start(machine),
            spring.start(machine, "cron", cron),
            spring.start(machine, "once", once(TrialJob.TIMER, "--cron", TrialJob.TIMER.cron()))));
  }

  private List<String> once(TrialJob job, String option, String schedule) {
    String baton = ClusterPlan.of(1).home().resolve("bin/baton").toString();
    return List.of(
        baton,
        "once",
        SpringProgram.GROUP,
        job.name(),
        option,
        schedule,
        "--",
        directory + "/job.sh");
  }

  /** Asserts that no program has exited by itself. */
  void assertRunning() {
    processes.forEach((machine, all) ->
        assertThat(all).as("the programs on %s", machine).allMatch(ChildProcess::isAlive));
  }
}
