package io.baton.jepsen.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.clients.ProgramGroup.Holder;
import io.baton.jepsen.clients.WorkLog.Line;
import io.baton.jepsen.machine.Await;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.proto.v1.Obstacle;
import io.baton.proto.v1.Readiness;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With Celery's own scheduler, each machine's schedule file loses one run and repeats another. */
@Tag(Tier.SOAK)
@Tag(Area.PROGRAMS)
@Requires({Need.NAMESPACES, Need.PYTHON_SERVICES, Need.REDIS})
@WithTestbed
final class CeleryBeatIT {
  @Test
  void eachMinuteHasOneRunThroughAFailoverAndTheSwitchBack(Testbed testbed) throws Exception {
    testbed.startCluster(1);
    ProgramGroup group = new ProgramGroup(testbed, Program.CELERY);
    group.awaitWork();
    Instant minute = Instant.now().plusSeconds(80).truncatedTo(ChronoUnit.MINUTES);
    Await.until(
        "7 s before " + minute,
        Duration.ofMinutes(2),
        () -> Instant.now().plusSeconds(7).isAfter(minute));
    Holder first = group.awaitHolder(false);

    first.machine().killAll();
    awaitRun(group, minute);
    group.awaitWork();
    Await.until(
        "the restarted program to ask for the role",
        Duration.ofMinutes(2),
        () ->
            group
                .group()
                .member(first.line().member())
                .filter(member -> member.getReadiness() == Readiness.READINESS_READY)
                .filter(member -> member.getObstacle() == Obstacle.OBSTACLE_UNSPECIFIED)
                .isPresent());
    group.group().switchoverTo(first.line().member());
    group.group().awaitActive(first.line().member());
    awaitRun(group, minute.plusSeconds(60));
    group.awaitWork();

    List<Instant> runs =
        group.log().lines().stream().filter(CeleryBeatIT::isRun).map(CeleryBeatIT::due).toList();
    assertThat(runs).doesNotHaveDuplicates().endsWith(minute, minute.plusSeconds(60));
    group.assertNoViolations();
  }

  private static void awaitRun(ProgramGroup group, Instant due) throws InterruptedException {
    group.log().awaitAfter(0, "the run of " + due, line -> isRun(line) && due(line).equals(due));
  }

  private static boolean isRun(Line line) {
    return line.kind().equals("minute");
  }

  private static Instant due(Line line) {
    return Instant.parse(line.detail());
  }
}
