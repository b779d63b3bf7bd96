package io.baton.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.session.FromAgent;
import io.baton.coordinator.service.session.OpenRequest;
import io.baton.coordinator.service.session.ToAgent;
import io.baton.coordinator.state.Session;
import io.baton.coordinator.state.command.Outcome.Code;
import io.baton.coordinator.state.job.JobAttempt;
import io.baton.coordinator.state.job.JobCommand;
import io.baton.coordinator.state.job.JobCommand.Action;
import io.baton.coordinator.state.job.JobState;
import io.baton.coordinator.state.job.JobTiming;
import io.baton.coordinator.state.model.HistoryEvent;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Tests the leader's responses to job requests, and its reports of missed runs. */
final class JobMessagesTest {
  private final Cluster cluster = new Cluster(2);
  private final Agent agent = cluster.member("m");
  private long number;

  @Test
  void aSessionGetsItsAccount() {
    cluster
        .node()
        .open(
            new OpenRequest("agent", 1, 0, "", "", false, false, false).withAccount("team"),
            new RecordingStream());
    cluster.commit();

    assertThat(cluster.leader().state().sessions())
        .extracting(Session::account)
        .containsExactly("", "team");
  }

  @Test
  void responsesCarryTheRecordAndTheCurrentTime() {
    assertThat(request("job", Action.READ).job())
        .isEqualTo(new ToAgent.JobStatus(JobState.empty(Cluster.GROUP, "job", ""), 1_000));
    JobState running = Objects.requireNonNull(request("job", Action.CLAIM).job()).record();
    cluster.leader().wallMillis = 1_500;
    ToAgent.JobStatus current = new ToAgent.JobStatus(running, 1_500);
    assertThat(request("job", Action.CLAIM))
        .hasFieldOrPropertyWithValue("refused.code", Code.CONFLICT)
        .hasFieldOrPropertyWithValue("job", current);

    agent.connect(cluster.leader());
    cluster.commit();
    assertThat(agent.stream.last(ToAgent.CompleteSet.class).claims())
        .extracting(ToAgent.ClaimState::job)
        .containsExactly(current);
  }

  @Test
  void aRestartedLeaderReportsEachMissedRunOnceInBoundedRounds() {
    for (int i = 0; i < 250; i++) {
      request("job-" + i, Action.REGISTER);
    }
    MemoryCoordinator next = cluster.servers.get(1);
    next.restart();
    cluster.elect(next);
    next.wallMillis = 3_000;
    cluster.run(100);
    assertThat(cluster.proposed(JobCommand.MissJob.class)).isZero();

    next.wallMillis++;
    cluster.run(100);
    assertThat(cluster.history(HistoryEvent.Type.JOB_MISSED)).hasSize(250);
    assertThat(cluster.proposed(JobCommand.MissJob.class)).isEqualTo(250);
    assertThat(next.log.proposed).allMatch(round -> round.requests().size() <= 100);
  }

  @Test
  void membersLearnOfARequestAndOfADueTimeThatIsFreeAgain() {
    request("job", Action.CLAIM);
    send(
        new FromAgent.FinishJob(
            new FromAgent.Release(Cluster.GROUP, number, 0),
            new JobAttempt.Result(JobAttempt.Status.INTERRUPTED, "", true)));
    assertThat(announced()).containsExactly("job");
    request("job", Action.CLAIM);
    assertThat(announced()).isEmpty();

    cluster.accept(new JobCommand.RunJob(Cluster.GROUP, "job"));
    assertThat(announced()).containsExactly("job");
    cluster.leader().wallMillis = 2_001;
    cluster.run(100);
    assertThat(cluster.history(HistoryEvent.Type.JOB_REQUEST_EXPIRED)).hasSize(1);
    assertThat(announced()).isEmpty();
  }

  @Test
  void aClaimThatOnlyPassesADueTimeOfASuspensionIsRefusedWithTheRecord() {
    send(
        new FromAgent.RequestJob(
            lock("job"),
            Action.REGISTER,
            0,
            0,
            new JobTiming("rate", 1_000, 1_000, 0),
            false,
            false));
    cluster.accept(new JobCommand.SuspendJob(Cluster.GROUP, "job", true));
    cluster.accept(new JobCommand.SuspendJob(Cluster.GROUP, "job", false));

    assertThat(request("job", Action.CLAIM))
        .hasFieldOrPropertyWithValue("refused.code", Code.CONFLICT)
        .hasFieldOrPropertyWithValue("job.record.schedule.nextDueMillis", 2_000L)
        .hasFieldOrPropertyWithValue("job.record.supervision.control.suspended", true);
  }

  @Test
  void membersLearnOfARecordFromTheFutureAndRepairItByReading() {
    cluster.leader().wallMillis = 9_000_000;
    send(new FromAgent.RequestJob(lock("job"), Action.CLAIM, 9_000_000, 1, null, false, false));
    send(
        new FromAgent.FinishJob(
            new FromAgent.Release(Cluster.GROUP, number, 0),
            new JobAttempt.Result(JobAttempt.Status.SUCCEEDED, "", false)));
    cluster.leader().wallMillis = 1_000;
    cluster.run(100);
    assertThat(announced()).containsExactly("job");

    request("job", Action.READ);
    assertThat(announced()).isEmpty();
    assertThat(request("job", Action.CLAIM).claim()).isNotNull();
  }

  private List<String> announced() {
    return agent.stream.last(ToAgent.Assignment.class).requestedJobs();
  }

  private FromAgent.Acquire lock(String name) {
    return new FromAgent.Acquire(
        Cluster.GROUP, agent.joinRevision(), ++number, name, 1, 0, false, 0);
  }

  private ToAgent.ClaimState request(String name, Action action) {
    return send(
        new FromAgent.RequestJob(
            lock(name), action, 1_000, 1, new JobTiming("rate", 2_000, 1_000, 0), false, true));
  }

  private ToAgent.ClaimState send(FromAgent message) {
    agent.connection.received(message);
    cluster.commit();
    return agent.stream.last(ToAgent.ClaimState.class);
  }
}
