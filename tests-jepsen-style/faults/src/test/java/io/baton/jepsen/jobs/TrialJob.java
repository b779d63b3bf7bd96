package io.baton.jepsen.jobs;

import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A job that is due {@code offsetSeconds} after each multiple of a period that divides a minute.
 */
record TrialJob(JobKind kind, int number, int periodSeconds, int offsetSeconds) {
  static final TrialJob TIMER = new TrialJob(JobKind.ONCE_TIMER, 0, 3, 0);
  static final TrialJob CRONTAB = new TrialJob(JobKind.ONCE_CRONTAB, 0, 60, 0);
  private static final int CONTROL_JOBS = 20;

  /**
   * Returns jobs that give Baton and ShedLock each at least that many due times. The Spring jobs
   * are spread over the minute, so every fault hits some before, during and after their runs.
   */
  static List<TrialJob> plan(int dueTimes, int minutes) {
    int perMinute = (dueTimes + minutes - 1) / minutes;
    int fromShell = 60 / TIMER.periodSeconds() + 60 / CRONTAB.periodSeconds();
    int perSpringKind = Math.max(1, (perMinute - fromShell + 1) / 2);
    return Stream.of(
            spread(JobKind.SPRING, perSpringKind),
            spread(JobKind.SPRING_RETRY, perSpringKind),
            List.of(TIMER, CRONTAB),
            spread(JobKind.SHEDLOCK, 2 * perSpringKind + fromShell),
            spread(JobKind.SHEDLOCK_DEFAULT, CONTROL_JOBS))
        .flatMap(List::stream)
        .toList();
  }

  /** Like {@link #plan}, without ShedLock's jobs. */
  static List<TrialJob> planForBaton(int dueTimes, int minutes) {
    return plan(dueTimes, minutes).stream().filter(job -> job.kind().usesBaton()).toList();
  }

  private static List<TrialJob> spread(JobKind kind, int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> new TrialJob(kind, i, 60, i * 60 / count))
        .toList();
  }

  String name() {
    return kind.prefix() + number;
  }

  String cron() {
    return offsetSeconds + (periodSeconds == 60 ? "" : "/" + periodSeconds) + " * * * * *";
  }

  /** Returns the due times from the first instant up to, but excluding, the second. */
  List<DueTime> dueTimes(Instant from, Instant to) {
    return LongStream.range(from.getEpochSecond(), to.getEpochSecond())
        .filter(second -> second % periodSeconds == offsetSeconds)
        .mapToObj(second -> new DueTime(name(), second * 1000))
        .toList();
  }
}
