package io.baton.run.cron;

import io.baton.agent.Agent;
import io.baton.agent.job.Job;
import io.baton.agent.job.JobTask;
import io.baton.agent.job.JobsUnavailableException;
import io.baton.agent.job.RunResult;
import io.baton.agent.job.Schedule;
import io.baton.run.job.DueTimeWindow;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Lets only one version of a crontab run lines for each due time. An edited line is another job, so
 * a machine with the old file and one with the new file would otherwise both run it. Thread-safe.
 *
 * <p>Before it claims a line, each machine tries to run an empty job for the line's due time. It
 * does so as a member whose id ends with its version, so the job's record shows which version has
 * won. Only a recorded success counts, because any other attempt may be repeated by another member.
 *
 * <p>Machines with the same version may still have given one name to different lines, so only the
 * winner itself runs the {@linkplain Crontab#similarJobs similar jobs}. A random part of its id
 * tells it from an earlier crontab of the same process.
 *
 * <p>The record has only the latest due time. A machine therefore asks about due times in ascending
 * order, and remembers the results. If it comes too late to learn a result, it runs nothing.
 */
final class VersionArbiter implements AutoCloseable {
  static final String JOB_NAME = "crontab-version";

  private static final Job JOB =
      Job.named(JOB_NAME)
          .maxLateness(Duration.ofDays(366))
          .maxAttempts(100)
          .retryDelay(Duration.ZERO);

  private enum Winner {
    THIS_MEMBER,
    SAME_VERSION,
    OTHER
  }

  private final Crontab crontab;
  private final String suffix;
  private final JobTask emptyTask;
  private final Agent agent;
  private final List<Schedule> schedules;
  private final Duration maxLateness;
  private final Consumer<String> log;
  private final NavigableMap<Instant, Winner> results = new TreeMap<>();

  /**
   * Creates the arbiter for one version.
   *
   * @param join starts an agent whose member id ends with the argument
   * @param emptyTask does nothing, but checks whether this machine can run lines
   * @param schedules those of the version's lines
   * @param maxLateness how long after its due time a line may start
   */
  VersionArbiter(
      Crontab crontab,
      Function<String, Agent> join,
      JobTask emptyTask,
      Collection<Schedule> schedules,
      Duration maxLateness,
      Consumer<String> log) {
    this.crontab = crontab;
    this.emptyTask = emptyTask;
    this.suffix = "-%08x%s".formatted(ThreadLocalRandom.current().nextInt(), versionSuffix());
    this.agent = join.apply(suffix);
    this.schedules = List.copyOf(schedules);
    this.maxLateness = maxLateness;
    this.log = log;
  }

  private String versionSuffix() {
    return "-v" + crontab.version();
  }

  /** Returns whether this machine may claim a line's due time. Blocks during an outage. */
  synchronized boolean mayClaim(String job, Instant dueTime) throws InterruptedException {
    try {
      if (!results.containsKey(dueTime)) {
        for (Instant time : unknownDueTimesUpTo(dueTime)) {
          results.put(time, compete(time, time.equals(dueTime)));
        }
        results.headMap(dueTime.minus(maxLateness.multipliedBy(2))).clear();
      }
      return switch (results.getOrDefault(dueTime, Winner.OTHER)) {
        case THIS_MEMBER -> true;
        case SAME_VERSION -> !crontab.similarJobs().contains(job);
        case OTHER -> false;
      };
    } catch (JobsUnavailableException closed) {
      return false;
    }
  }

  /** Includes the earlier due times that other lines may still make up. */
  private SortedSet<Instant> unknownDueTimesUpTo(Instant dueTime) {
    Instant earliest = dueTime.minus(maxLateness);
    SortedSet<Instant> times = new TreeSet<>(List.of(dueTime));
    for (Schedule schedule : schedules) {
      if (schedule.next(earliest).filter(dueTime::isAfter).isPresent()) {
        times.add(DueTimeWindow.around(dueTime, schedule).latest());
      }
    }
    times.removeAll(results.keySet());
    return times;
  }

  private Winner compete(Instant dueTime, boolean reportsLoss) throws InterruptedException {
    RunResult result;
    do {
      result = agent.group().jobs().runOnce(JOB, dueTime, emptyTask);
    } while (result.status() == RunResult.Status.SUCCEEDED
        || result.status() == RunResult.Status.FAILED);

    if (result.status() != RunResult.Status.ALREADY_RUN) {
      return Winner.OTHER;
    }
    if (result.runner().endsWith(versionSuffix())) {
      return result.runner().endsWith(suffix) ? Winner.THIS_MEMBER : Winner.SAME_VERSION;
    }
    if (reportsLoss) {
      log.accept(
          "running no line for %s, because %s came first with another version of the crontab; give all machines the same one"
              .formatted(dueTime, result.runner()));
    }
    return Winner.OTHER;
  }

  /** Makes waiting and later calls return false, unless their result is known. Does not wait. */
  @Override
  public void close() {
    var _ = agent.closeAsync(Duration.ZERO);
  }
}
