package io.baton.simulation.node;

import io.baton.agent.job.Job;
import io.baton.agent.job.Schedule;
import java.time.Duration;
import java.util.List;

/**
 * A job that the members of every group run.
 *
 * @param singleRuns whether members compute due times from their own clocks and call {@code
 *     Jobs.runOnce}, instead of {@code Jobs.schedule}
 */
public record SimJob(Job options, Schedule schedule, boolean singleRuns) {
  public static final List<SimJob> ALL =
      List.of(
          new SimJob(options("rate", 1, 2), Schedule.fixedRate(Duration.ofSeconds(5)), false),
          new SimJob(options("retry", 3, 20), Schedule.fixedRate(Duration.ofSeconds(11)), false),
          new SimJob(options("delay", 2, 5), Schedule.fixedDelay(Duration.ofSeconds(4)), false),
          new SimJob(options("single", 2, 4), Schedule.fixedRate(Duration.ofSeconds(7)), true));

  private static Job options(String name, int maxAttempts, int maxLatenessSeconds) {
    return Job.named(name)
        .maxAttempts(maxAttempts)
        .maxLateness(Duration.ofSeconds(maxLatenessSeconds))
        .retryDelay(Duration.ofSeconds(1));
  }

  public static SimJob named(String name) {
    return ALL.stream().filter(job -> job.name().equals(name)).findFirst().orElseThrow();
  }

  public String name() {
    return options.name();
  }

  public boolean hasFixedDelay() {
    return !schedule.delay().isZero();
  }
}
