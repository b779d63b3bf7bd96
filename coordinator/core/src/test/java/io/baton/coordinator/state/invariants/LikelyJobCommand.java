package io.baton.coordinator.state.invariants;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.job.JobAttempt;
import io.baton.coordinator.state.job.JobCommand;
import io.baton.coordinator.state.job.JobState;
import io.baton.coordinator.state.job.JobTiming;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.spec.FeatureLevel;
import java.util.ArrayList;
import java.util.List;

/** Generates a random command about a job, or about an operator's release of a lock. */
final class LikelyJobCommand {
  private LikelyJobCommand() {}

  static Command draw(ClusterState state, SeededRandom dice, Member member) {
    return draw(state, dice, member, 1_000L * (1 + dice.below(4)));
  }

  /** Returns a command that, if it is a member's request, is likely to be about the given time. */
  static Command draw(ClusterState state, SeededRandom dice, Member member, long due) {
    boolean atLevel4 = state.cluster().featureLevel() >= FeatureLevel.FOURTH;
    List<Command> choices = new ArrayList<>(List.of(request(dice, member, due, atLevel4)));
    for (JobState job : state.jobs().all().toList()) {
      if (atLevel4) {
        choices.add(request(dice, member, due, true));
        choices.add(new JobCommand.ReviewJob(job.group(), job.name()));
        choices.add(order(dice, member, job));
      }
      choices.add(
          dice.pick(
              new JobCommand.MissJob(job.group(), job.name(), job.schedule().nextDueMillis()),
              atLevel4 && !dice.oneIn(5)
                  ? request(dice, member, Math.max(1, job.last().dueMillis()), true)
                  : new JobCommand.DeleteJob(job.group(), job.name())));
    }
    for (LockClaimState claim : state.locks().claims()) {
      if (claim.phase() == LockClaimState.Phase.ORPHANED) {
        choices.add(new LockCommand.ExpireOrphan(claim.epoch(), 0));
      }
      if (claim.phase() == LockClaimState.Phase.REVOKED) {
        choices.add(
            new LockCommand.FreeLock(
                claim.epoch(), state.requireGroup(claim.group()).info().specRevision()));
      } else {
        choices.add(new LockCommand.RevokeLock(claim.group(), claim.name()));
        choices.add(
            new JobCommand.FinishJob(
                new LockCommand.Release(claim.session(), claim.group(), claim.number(), 0),
                new JobAttempt.Result(
                    dice.pick(
                        JobAttempt.Status.SUCCEEDED,
                        JobAttempt.Status.FAILED,
                        JobAttempt.Status.INTERRUPTED),
                    "",
                    dice.oneIn(3))));
      }
    }
    return dice.pick(choices);
  }

  /** Returns an operator's order, or the claim of a run that an operator has requested. */
  private static Command order(SeededRandom dice, Member member, JobState job) {
    long requested = job.control().requestedMillis();
    if (requested != 0 && dice.oneIn(2)) {
      return new JobCommand.RequestJob(
          lock(dice, member), JobCommand.Action.CLAIM, requested, 1, null, true, dice.oneIn(4));
    }
    return dice.oneIn(2)
        ? new JobCommand.RunJob(job.group(), job.name())
        : new JobCommand.SuspendJob(job.group(), job.name(), dice.oneIn(3));
  }

  private static LockCommand.Acquire lock(SeededRandom dice, Member member) {
    return new LockCommand.Acquire(
        member.session(),
        member.group(),
        member.joinRevision(),
        1 + dice.below(4),
        "Job",
        1,
        0,
        false,
        0);
  }

  private static Command request(SeededRandom dice, Member member, long due, boolean atLevel4) {
    return new JobCommand.RequestJob(
        lock(dice, member),
        dice.oneIn(2) ? JobCommand.Action.CLAIM : dice.pick(JobCommand.Action.values()),
        due,
        dice.below(3),
        dice.oneIn(4)
            ? null
            : dice.pick(
                new JobTiming("rate", due + 1_000, 500, 0), new JobTiming("delay", 0, 500, 1_000)),
        false,
        atLevel4 && dice.oneIn(4));
  }
}
