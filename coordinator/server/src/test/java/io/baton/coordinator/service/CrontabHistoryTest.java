package io.baton.coordinator.service;

import static io.baton.coordinator.service.CrontabCluster.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.command.ClusterCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.job.JobAttempt.Status;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.proto.v1.Event;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that frequent events do not displace rare ones from the history. */
final class CrontabHistoryTest {
  /** With ordinary members, this many minutes overflow the recent and the retained events. */
  private static final int MINUTES_TO_OVERFLOW = 800;

  private static final String[] FIRST_DAY = {
    "JOB_FAILED backup", "GROUP_PAUSED", "GROUP_RESUMED", "LEASE_GRANTED", "LEASE_ENDED"
  };

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag(Tier.SLOW)
  void aLineThatRunsEveryMinuteDisplacesNothing(boolean forOneCommand) throws IOException {
    assertFirstDaySurvives(forOneCommand, MINUTES_TO_OVERFLOW);
  }

  @Tag(Tier.SOAK)
  @Tag(Area.JOBS)
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theFirstDayIsStillThereAfterThirtyDays(boolean forOneCommand) throws IOException {
    assertFirstDaySurvives(forOneCommand, Duration.ofDays(30).toMinutes() - 1);
  }

  private void assertFirstDaySurvives(boolean forOneCommand, long minutes) throws IOException {
    try (CrontabCluster cluster = begin(FeatureLevel.LATEST, forOneCommand)) {
      long revision = cluster.state().revision();
      run(cluster, minutes, Status.SUCCEEDED);
      assertThat(summary(cluster)).contains(FIRST_DAY);
      cluster.restart();
      assertThat(summary(cluster)).contains(FIRST_DAY);
      assertThat(cluster.store().retainedFrom(GROUP, 0, Integer.MAX_VALUE)).hasSizeLessThan(2_020);
      if (forOneCommand) {
        assertThat(cluster.state().revision()).isEqualTo(revision);
        assertThat(cluster.state().requireGroup(GROUP).formerMembers())
            .extracting(Member::id)
            .containsExactly("crashed");
      } else {
        assertThat(cluster.state().cluster().compactedRevision()).isGreaterThan(revision);
      }
    }
  }

  @Tag(Tier.SOAK)
  @Tag(Area.JOBS)
  @Test
  void aJobThatFailsEveryMinuteDisplacesOnlyRepeatedFailures() throws IOException {
    try (CrontabCluster cluster = begin(FeatureLevel.LATEST, false)) {
      run(cluster, 2_200, Status.FAILED);
      cluster.restart();

      assertThat(summary(cluster)).contains(FIRST_DAY);
      assertThat(cluster.history())
          .filteredOn(event -> summary(event).equals("JOB_FAILED poll"))
          .hasSizeBetween(1_900, 2_002)
          .last()
          .matches(event -> event.getAtMillis() % StateLimits.DAY_MILLIS == 60_000);
    }
  }

  @Test
  void everyLaneExpiresAfterTheGroupsHistory() throws IOException {
    try (CrontabCluster cluster = begin(FeatureLevel.LATEST, false)) {
      run(cluster, 2, Status.FAILED);
      cluster.snapshot();
      cluster.advance(Duration.ofDays(20));
      cluster.accept(new OperatorCommand.Pause(GROUP, 0));
      cluster.advance(Duration.ofDays(11));
      cluster.restart();

      assertThat(cluster.store().retainedFrom(GROUP, 0, 100))
          .extracting(event -> event.type().name())
          .containsExactly("GROUP_CREATED", "GROUP_PAUSED", "GROUP_RESUMED", "GROUP_PAUSED");
    }
  }

  @Tag(Tier.SOAK)
  @Tag(Area.JOBS)
  @Test
  void level3HasOneLimitAndWhatItKeptOutlastsRoutineEventsAfterTheRaise() throws IOException {
    try (CrontabCluster cluster = begin(FeatureLevel.THIRD, false)) {
      run(cluster, MINUTES_TO_OVERFLOW, Status.SUCCEEDED);
      assertThat(summary(cluster)).doesNotContain(FIRST_DAY);

      cluster.runLine("backup", Status.FAILED);
      cluster.restart();
      cluster.accept(
          new ClusterCommand.RaiseLevel(
              FeatureLevel.LATEST, FeatureLevel.version(FeatureLevel.LATEST)));
      run(cluster, MINUTES_TO_OVERFLOW, Status.SUCCEEDED);
      cluster.restart();
      assertThat(summary(cluster)).contains("JOB_FAILED backup");
    }
  }

  private CrontabCluster begin(int level, boolean forOneCommand) throws IOException {
    CrontabCluster cluster = new CrontabCluster(directory, level, forOneCommand);
    cluster.crashWhileActive("crashed");
    cluster.accept(new OperatorCommand.Pause(GROUP, 0));
    cluster.accept(new OperatorCommand.Resume(GROUP));
    cluster.runLine("backup", Status.FAILED);
    return cluster;
  }

  private static void run(CrontabCluster cluster, long minutes, Status outcome) {
    for (long minute = 0; minute < minutes; minute++) {
      cluster.runLine("poll", outcome);
    }
  }

  private static Set<String> summary(CrontabCluster cluster) {
    return cluster.history().stream().map(CrontabHistoryTest::summary).collect(Collectors.toSet());
  }

  private static String summary(Event event) {
    return (event.getType() + " " + event.getDetailsOrDefault("job", "")).strip();
  }
}
