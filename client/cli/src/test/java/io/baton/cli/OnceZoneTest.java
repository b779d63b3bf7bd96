package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.job.Job;
import io.baton.agent.job.Jobs;
import io.baton.agent.job.Schedule;
import io.baton.proto.v1.Mode;
import io.baton.run.job.CronExpression;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code baton once --schedule} on a machine whose time zone is not the job's. */
@Tag(Tier.SOAK)
@Tag(Area.JOBS)
@EnabledOnOs(OS.LINUX)
final class OnceZoneTest {
  /** No machine has this zone, and no other has its full hours. */
  private static final ZoneOffset JOB_ZONE = ZoneOffset.ofHoursMinutes(2, 7);

  @Test
  void aMachineInAnotherZoneRunsNothingAndSaysSo(@TempDir Path directory) throws Exception {
    try (LiveCluster cluster = new LiveCluster()) {
      cluster.createGroup("batch", Mode.MODE_ALL_ACTIVE);
      Jobs jobs = cluster.join("batch", "first", agent -> agent).group().jobs();
      Schedule daily =
          Schedule.inJobZone(JOB_ZONE, CronExpression.parse("@daily")::asStartedByCron);
      Instant due = daily.next(Instant.now().minus(Duration.ofDays(1))).orElseThrow();
      jobs.runOnce(Job.named("report").maxLateness(Duration.ofDays(2)), daily, due, run -> {});
      Path ran = directory.resolve("ran");
      String line = "once batch report --schedule @daily -e %s -- touch %s";

      CommandRun result = CommandRun.of(line.formatted(cluster.endpoint(), ran).split(" "));

      assertThat(result.code()).as(result.err()).isEqualTo(5);
      assertThat(result.err()).contains("Give all machines the same zone");
      assertThat(ran).doesNotExist();
    }
  }
}
