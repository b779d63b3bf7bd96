package io.baton.coordinator.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.disk.Disks;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.job.JobAttempt;
import io.baton.coordinator.state.job.JobAttempt.Status;
import io.baton.coordinator.state.job.JobCommand;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.storage.RocksStore;
import io.baton.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JobMetersTest {
  @AutoClose private final RocksStore store;
  private final MeasuredNode node;
  private long claims;

  JobMetersTest(@TempDir Path directory) throws IOException {
    store = open(directory);
    node = new MeasuredNode(store);
    node.becomeLeader(1);
  }

  @Test
  void gaugesClearWhenAJobRecoversButCountersAndTimesRemain() {
    Member member = joinNewGroup("g");
    run(member, "a", Status.FAILED);
    run(member, "b", Status.FAILED);
    run(member, "c", Status.INTERRUPTED);
    for (String job : List.of("d", "e", "f")) {
      request(member, job, JobCommand.Action.SKIP);
    }
    assertThat(node.scrape())
        .containsEntry("baton_group_jobs{group=g}", 6.0)
        .containsEntry("baton_group_jobs_with_problem{group=g,problem=failed}", 2.0)
        .containsEntry("baton_group_jobs_with_problem{group=g,problem=interrupted}", 1.0)
        .containsEntry("baton_group_jobs_with_problem{group=g,problem=missed}", 3.0);

    node.millis += 500;
    List.of("a", "b", "d").forEach(job -> run(member, job, Status.SUCCEEDED));
    assertThat(node.scrape())
        .containsEntry("baton_jobs_with_problem{problem=failed}", 0.0)
        .containsEntry("baton_jobs_with_problem{problem=missed}", 2.0)
        .containsEntry("baton_job_problems_total{problem=failed}", 2.0)
        .containsEntry("baton_job_problems_total{problem=interrupted}", 1.0)
        .containsEntry("baton_job_problems_total{problem=missed}", 3.0)
        .containsEntry(
            "baton_group_last_job_problem_timestamp_seconds{group=g,problem=failed}", 1_000.0);
  }

  @Test
  void aFollowerDoesNotCountAProblemButReportsItsTimeOnceLeader(@TempDir Path directory)
      throws IOException {
    run(joinNewGroup("g"), "a", Status.FAILED);
    try (RocksStore other = open(directory)) {
      MeasuredNode follower = new MeasuredNode(other);
      follower.entries.addAll(node.entries);
      follower.commit();
      assertThat(follower.scrape()).doesNotContainKeys("baton_jobs", "baton_group_jobs{group=g}");

      follower.becomeLeader(2);
      assertThat(follower.scrape())
          .containsEntry("baton_job_problems_total{problem=failed}", 0.0)
          .containsEntry(
              "baton_group_last_job_problem_timestamp_seconds{group=g,problem=failed}", 1_000.0);
    }
  }

  @Test
  @Tag(Tier.SLOW)
  void limitsTheSeriesAndPrefersGroupsWithRecentProblems() {
    for (int i = 0; i < GroupMeters.MAX_GROUPS; i++) {
      request(joinNewGroup("healthy-" + i), "a", JobCommand.Action.CLAIM);
    }
    Member recovered = joinNewGroup("recovered");
    run(recovered, "a", Status.FAILED);
    node.millis++;
    run(recovered, "a", Status.SUCCEEDED);

    Map<String, Double> page = node.scrape();

    assertThat(page).containsEntry("baton_jobs", GroupMeters.MAX_GROUPS + 1.0);
    assertThat(page.keySet())
        .filteredOn(series -> series.startsWith("baton_group_jobs{"))
        .hasSize(GroupMeters.MAX_GROUPS)
        .contains("baton_group_jobs{group=recovered}");
  }

  @Test
  void aGroupWithJobsNeedsAnActiveMemberOnlyOnceItHasHadOne() {
    Member member = joinNewGroup("g");
    assertThat(node.scrape()).containsEntry("baton_groups_without_active", 1.0);

    run(member, "a", Status.SUCCEEDED);
    assertThat(node.scrape())
        .containsEntry("baton_groups_without_active", 0.0)
        .containsEntry("baton_group_slots{group=g}", 0.0);

    long session = node.join("g", "service", MemberReadiness.READY);
    node.start("g", 0);
    long renewal = Objects.requireNonNull(node.state().session(session)).renewalNumber();
    long spec = Objects.requireNonNull(node.state().group("g")).info().specRevision();
    node.accept(new LeaderCommand.Expire(session, "g", renewal, spec, 5_100));
    assertThat(node.scrape()).containsEntry("baton_groups_without_active", 1.0);
  }

  @Test
  void aRunThatTakesTooLongCountsButAnAttemptThatNeverBeganDoesNot() {
    Member member = joinNewGroup("g");
    request(member, "a", JobCommand.Action.CLAIM);
    var release = new LockCommand.Release(member.session(), member.group(), claims, 0);
    node.accept(
        new JobCommand.FinishJob(release, new JobAttempt.Result(Status.INTERRUPTED, "", true)));
    request(member, "a", JobCommand.Action.CLAIM);
    node.millis += 2 * 86_400_000L;
    node.accept(new JobCommand.ReviewJob("g", "a"));

    assertThat(node.scrape())
        .containsEntry("baton_group_jobs_with_problem{group=g,problem=overrun}", 1.0)
        .containsEntry("baton_job_problems_total{problem=overrun}", 1.0)
        .containsEntry("baton_jobs_with_problem{problem=interrupted}", 0.0)
        .containsEntry("baton_job_problems_total{problem=interrupted}", 0.0)
        .containsEntry(
            "baton_group_last_job_problem_timestamp_seconds{group=g,problem=interrupted}", 0.0);
  }

  private static RocksStore open(Path directory) throws IOException {
    return new RocksStore(directory, Disks.UNLIMITED, IllegalStateException::new);
  }

  private Member joinNewGroup(String group) {
    node.accept(new GroupCommand.CreateGroup(group, GroupSpec.DEFAULT));
    node.join(group, group + "-1", MemberReadiness.SYNCING);
    return Objects.requireNonNull(node.state().group(group)).members().values().iterator().next();
  }

  private void request(Member member, String job, JobCommand.Action action) {
    var lock =
        new LockCommand.Acquire(
            member.session(), member.group(), member.joinRevision(), ++claims, job, 1, 0, false, 0);
    node.accept(TestCommands.requestJob(lock, action, node.millis, 1, null));
  }

  private void run(Member member, String job, Status outcome) {
    request(member, job, JobCommand.Action.CLAIM);
    var release = new LockCommand.Release(member.session(), member.group(), claims, 0);
    node.accept(new JobCommand.FinishJob(release, new JobAttempt.Result(outcome, "", false)));
  }
}
