package io.baton.operator.internal;

import static io.baton.proto.v1.ReplicaTaskKind.REPLICA_TASK_KIND_RECLONE;
import static io.baton.proto.v1.ReplicaTaskKind.REPLICA_TASK_KIND_RESTART;

import io.baton.operator.ExitCode;
import io.baton.operator.ReplicaAdmin.CompletedTask;
import io.baton.operator.ReplicaAdmin.Result;
import io.baton.operator.ReplicaTaskOptions;
import io.baton.operator.internal.replica.ReplicaGroup;
import io.baton.operator.internal.replica.RollingRestart;
import io.baton.operator.internal.replica.StartedTask;
import io.baton.operator.internal.replica.TaskHarm;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.ReplicaTaskKind;
import io.baton.proto.v1.StartReplicaTaskRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Carries out one restart, rolling restart or reclone. Not thread-safe. */
final class ReplicaTaskRunner {
  /** How long the in-sync set and the roles may take to settle between two steps. */
  private static final Duration SETTLE_TIME = Duration.ofSeconds(30);

  private final ClusterClient cluster;
  private final Actor actor;
  private final ReplicaTaskOptions options;
  private final ReplicaGroupPoller poller;
  private final List<CompletedTask> completed = new ArrayList<>();

  ReplicaTaskRunner(ClusterClient cluster, Actor actor, String group, ReplicaTaskOptions options) {
    this.cluster = cluster;
    this.actor = actor;
    this.options = options;
    this.poller = new ReplicaGroupPoller(cluster, group, options.progress());
  }

  Result runOn(String member, ReplicaTaskKind kind) {
    ReplicaGroup group = readWithPrimary();
    if (group.member(member).isEmpty()) {
      throw new CommandFailure(
          ExitCode.NOT_FOUND,
          "group %1$s has no present member %2$s; to list its members, run: baton members %1$s"
              .formatted(group.name(), member));
    }
    refuseUnlessForced(TaskHarm.unsupported(group, member, kind), "");
    refuseUnlessForced(TaskHarm.blockedWrites(group, member), "; to accept that, add --force");
    return result(run(group, member, kind), List.of());
  }

  Result restartAll() {
    ReplicaGroup group = readWithPrimary();
    for (String member : RollingRestart.unsupported(group)) {
      refuseUnlessForced(
          TaskHarm.unsupported(group, member, REPLICA_TASK_KIND_RESTART),
          "; to skip such members, add --force");
    }
    for (var member : group.members()) {
      refuseUnlessForced(
          TaskHarm.blockedWrites(group, member.getId()), "; to accept that, add --force");
    }
    try {
      ReplicaGroup last = roll(group);
      return result(last, RollingRestart.unsupported(last));
    } catch (CommandFailure failure) {
      List<String> members = completed.stream().map(CompletedTask::member).distinct().toList();
      throw failure.withSuffix(
          "the rolling restart has stopped"
              + (members.isEmpty() ? "" : " after " + String.join(", ", members)));
    }
  }

  private ReplicaGroup roll(ReplicaGroup first) {
    List<RollingRestart.Step> done = new ArrayList<>();
    ReplicaGroup group = first;
    for (var next = RollingRestart.next(group, done);
        next.isPresent();
        next = RollingRestart.next(group, done)) {
      group = run(group, next.get().member(), REPLICA_TASK_KIND_RESTART);
      done.add(next.get());
      if (next.get().phase() == RollingRestart.Phase.PRIMARY) {
        long offset = group.copy(next.get().member()).getOffset();
        await(now ->
            RollingRestart.replaying(now, offset)
                .map(replica -> replica + " to replay the primary's restart"));
      }
      group =
          poller.await(
              Collections.min(List.of(SETTLE_TIME, options.timeout())),
              now -> obstacle(now, done),
              awaited -> CommandFailure.precondition("gave up waiting for " + awaited));
    }
    return group;
  }

  private Optional<String> obstacle(ReplicaGroup group, List<RollingRestart.Step> done) {
    if (group.lease().isEmpty()) {
      return Optional.of("a running primary");
    }
    return RollingRestart.next(group, done)
        .filter(step -> !options.force())
        .flatMap(step -> TaskHarm.blockedWrites(group, step.member()))
        .map(harm -> "another copy to be in sync: " + harm);
  }

  private ReplicaGroup readWithPrimary() {
    ReplicaGroup group = poller.read();
    if (group.lease().isEmpty()) {
      throw CommandFailure.precondition(
          "group %1$s has no running primary; for details, run: baton explain %1$s"
              .formatted(group.name()));
    }
    return group;
  }

  private void refuseUnlessForced(Optional<String> harm, String advice) {
    if (harm.isPresent() && !options.force()) {
      throw new CommandFailure(ExitCode.PRECONDITION, harm.get() + advice);
    }
  }

  /** Starts a task, and returns the group once the member serves again. */
  private ReplicaGroup run(ReplicaGroup before, String member, ReplicaTaskKind kind) {
    Deadline sent = Deadline.in(Duration.ZERO);
    StartReplicaTaskRequest.Builder request =
        StartReplicaTaskRequest.newBuilder()
            .setActor(actor)
            .setGroup(before.name())
            .setMember(member)
            .setKind(kind);
    long revision =
        cluster
            .command((stub, id) -> stub.startReplicaTask(request.setId(id).build()))
            .getRevision();
    boolean primary = before.isPrimary(member);
    String action = kind == REPLICA_TASK_KIND_RECLONE ? "Recloning" : "Restarting";
    options.progress().accept(action + (primary ? " the primary " : " the replica ") + member);
    ReplicaGroup after = await(new StartedTask(before, member, kind, revision)::pending);
    Duration took = sent.elapsed();
    completed.add(new CompletedTask(member, primary, took));
    options
        .progress()
        .accept("  " + member + " serves again after " + TimeFormats.span(took.toMillis()));
    return after;
  }

  private ReplicaGroup await(Function<ReplicaGroup, Optional<String>> pending) {
    return poller.await(
        options.timeout(),
        pending,
        awaited ->
            new CommandFailure(
                ExitCode.OUTCOME_OPEN,
                "still waiting for %s after %s; to follow it, run: baton status %s"
                    .formatted(
                        awaited,
                        TimeFormats.setting(Deadline.clamp(options.timeout()).toMillis()),
                        poller.name())));
  }

  private Result result(ReplicaGroup group, List<String> skipped) {
    return new Result(
        List.copyOf(completed), skipped, Collections.unmodifiableMap(group.restartReasons()));
  }
}
