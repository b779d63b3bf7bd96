package io.baton.coordinator.service;

import io.baton.coordinator.state.JoinBuilder;
import io.baton.coordinator.state.TestCommands;
import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.job.JobAttempt;
import io.baton.coordinator.state.job.JobCommand;
import io.baton.coordinator.state.job.JobTiming;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberLocation;
import io.baton.coordinator.state.replica.Lineage;
import io.baton.coordinator.state.replica.ReplicaDetails;
import io.baton.coordinator.state.replica.ReplicaReport;
import io.baton.coordinator.state.replica.ReplicatedData;
import io.baton.coordinator.state.spec.GroupSetting;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.coordinator.state.spec.StateLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * A fleet in which no name lasts. Each day both services are deployed under new member names, one
 * job is renamed, and an autoscaler drains and terminates its share of 5,000 hosts a year.
 */
final class ChangingFleet {
  static final int HOSTS_PER_YEAR = 5_000;
  private static final int HOURS_PER_YEAR = 365 * 24;
  private static final int INSTANCES = 3;
  private static final int JOBS = 5;
  private static final long ASYNCHRONOUS = 2;
  private static final long JOB_PERIOD_MILLIS = 6 * StateLimits.HOUR_MILLIS;

  private static final ReplicaDetails DETACHES =
      new ReplicaDetails(OptionalLong.empty(), "", "", "", true, 0, 0, List.of(), 0, "", null);

  private final SimulatedLeader leader;
  private final List<String> jobs = new ArrayList<>();
  private int day;
  private long claims;

  int terminatedHosts;
  int refusedDrains;

  ChangingFleet(SimulatedLeader leader) {
    this.leader = leader;
    leader.accept(new GroupCommand.CreateGroup("web", GroupSpec.DEFAULT));
    leader.accept(new GroupCommand.CreateGroup("workers", GroupSpec.DEFAULT));
    leader.accept(
        new GroupCommand.CreateGroup(
            "db", GroupSpec.DEFAULT.withSettings(Map.of(GroupSetting.REPLICATION, ASYNCHRONOUS))));
    for (int i = 0; i < JOBS; i++) {
      jobs.add("report-" + i);
    }
    join("workers", "worker-a", "node-0");
    join("workers", "worker-b", "node-1");
  }

  void runDays(int days) throws IOException {
    for (int end = day + days; day < end; day++) {
      jobs.set(day % JOBS, "report-%d-v%d".formatted(day % JOBS, day));
      deploy("web");
      deploy("db");
      for (int hour = 1; hour <= 24; hour++) {
        while (terminatedHosts < (24L * day + hour) * HOSTS_PER_YEAR / HOURS_PER_YEAR) {
          scaleOutAndIn();
        }
        leader.advanceHours(1);
        work();
      }
      if (day % 14 == 13) {
        leader.restart();
      }
    }
  }

  private void deploy(String group) {
    List<Member> old = members(group);
    for (int i = 0; i < INSTANCES; i++) {
      Member member = join(group, "%s-%08x-%d".formatted(group, 0x9e3779b9 * day, i), "node-" + i);
      if (group.equals("db")) {
        reportCopy(member);
      } else {
        jobs.forEach(job -> leader.accept(request(member, job, JobCommand.Action.REGISTER, 0)));
      }
    }
    if (group.equals("db") && old.isEmpty()) {
      leader.advanceHours(1); // The first grant waits for the other copies.
      members(group).forEach(this::reportCopy);
    }
    for (Member member : old) {
      drain(new OperatorCommand.DrainMember(group, member.id(), true, 0));
    }
    for (Member member : old) {
      if (leader.state().requireSession(member.session()).holdsNothing()) {
        leader.accept(new AgentCommand.CloseSession(member.session()));
      } else {
        leader.terminate(member.session());
      }
    }
  }

  private void scaleOutAndIn() {
    String host =
        "ip-10-0-%d-%d.eu-west-1.compute.internal"
            .formatted(terminatedHosts / 250, terminatedHosts % 250);
    Member worker = join("workers", "worker-" + terminatedHosts, host);
    leader.operate(new OperatorCommand.Switchover("workers", 0, "", worker.id(), 0));
    drain(new OperatorCommand.DrainHost(host, true, 0, 0));
    leader.terminate(worker.session());
    terminatedHosts++;
  }

  private void drain(Command drain) {
    refusedDrains += leader.operate(drain) instanceof Outcome.Applied ? 0 : 1;
  }

  /** Takes a lock with a new name and a minimum hold time, and runs the jobs that are due. */
  private void work() {
    Member member = members("web").get(0);
    leader.accept(lock(member, "order-" + claims));
    leader.accept(
        new LockCommand.Release(member.session(), "web", claims, 2 * StateLimits.HOUR_MILLIS));
    long due = leader.wallMillis() / JOB_PERIOD_MILLIS * JOB_PERIOD_MILLIS;
    for (String job : jobs) {
      if (leader.state().jobs().get("web", job).schedule().nextDueMillis() <= due) {
        leader.accept(request(member, job, JobCommand.Action.CLAIM, due));
        leader.accept(
            new JobCommand.FinishJob(
                new LockCommand.Release(member.session(), "web", claims, 0),
                new JobAttempt.Result(JobAttempt.Status.SUCCEEDED, "", false)));
      }
    }
  }

  private Command request(Member member, String job, JobCommand.Action action, long due) {
    long next = (leader.wallMillis() / JOB_PERIOD_MILLIS + 1) * JOB_PERIOD_MILLIS;
    return TestCommands.requestJob(
        lock(member, job),
        action,
        due,
        1,
        new JobTiming("every 6h", next, StateLimits.HOUR_MILLIS, 0));
  }

  private LockCommand.Acquire lock(Member member, String name) {
    return new LockCommand.Acquire(
        member.session(), member.group(), member.joinRevision(), ++claims, name, 1, 0, false, 0);
  }

  private Member join(String group, String id, String host) {
    long session = ((Outcome.Opened) leader.accept(TestCommands.openSession(id))).session();
    leader.accept(
        JoinBuilder.of(session, group, id).on(new MemberLocation(host, "", 1, "")).build());
    leader.cooperate();
    return leader.state().requireGroup(group).member(id);
  }

  /** Reports a copy that has caught up with the primary, if there is one. */
  private void reportCopy(Member member) {
    ReplicatedData data = leader.state().requireGroup("db").replication();
    Lineage latest = data.lineages().latest();
    ReplicaReport report =
        new ReplicaReport(
            data.replica(member.id()).lastReport().sequence() + 1,
            "data-" + member.id(),
            100,
            latest.epoch(),
            data.succession().positionRequest(),
            0,
            0,
            Map.of(),
            latest.epoch() != 0,
            DETACHES.detachedFor(latest.epoch()));
    leader.accept(
        new AgentCommand.ReportReplica(
            member.session(), "db", member.joinRevision(), report, null, ""));
    leader.cooperate();
  }

  private List<Member> members(String group) {
    return List.copyOf(leader.state().requireGroup(group).members().values());
  }
}
