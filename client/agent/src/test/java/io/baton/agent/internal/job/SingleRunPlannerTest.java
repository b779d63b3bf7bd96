package io.baton.agent.internal.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.internal.local.LocalJobRecord;
import io.baton.agent.internal.protocol.job.JobResult;
import io.baton.agent.job.Job;
import io.baton.agent.job.Schedule;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the requests of a single run against a local run record. */
@Timeout(60)
final class SingleRunPlannerTest {
  private final LocalJobRecord record = new LocalJobRecord();

  private void runCurrentPeriod(Duration period, Instant now) {
    long millis = now.toEpochMilli();
    Schedule schedule = Schedule.fixedRate(period);
    JobView view = new JobView();
    SingleRunPlanner planner =
        new SingleRunPlanner(
            Job.named("report").maxLateness(period),
            schedule,
            schedule.first(now).orElseThrow(),
            view);
    while (planner.next(millis) instanceof JobStep.Send send) {
      if (record.apply(send.request(), true, millis)) {
        record.finish(JobResult.SUCCEEDED, millis);
      }
      view.onResponse(send.request(), record.status(millis), millis, millis);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"2030-01-01T00:20:00Z", "2030-01-01T09:20:00Z"})
  void aChangedScheduleIsRegisteredEvenIfThereIsNothingToRun(Instant now) {
    runCurrentPeriod(Duration.ofHours(1), now);

    runCurrentPeriod(Duration.ofDays(1), now);

    long expected = record.status(now.toEpochMilli()).expected().dueMillis();
    assertThat(Instant.ofEpochMilli(expected)).isEqualTo("2030-01-02T00:00:00Z");
  }
}
