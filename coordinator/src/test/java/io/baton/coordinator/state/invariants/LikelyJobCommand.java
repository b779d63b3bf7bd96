package io.baton.coordinator.state.invariants;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.JobCommand;
import io.baton.coordinator.state.command.LockCommand;
import io.baton.coordinator.state.model.JobAttempt;
import io.baton.coordinator.state.model.JobState;
import io.baton.coordinator.state.model.JobTiming;
import io.baton.coordinator.state.model.LockClaimState;
import io.baton.coordinator.state.model.Member;
import java.util.ArrayList;
import java.util.List;

/** Generates a random command about a job, or about an operator's release of a lock. */
final class LikelyJobCommand {
  private LikelyJobCommand() {}

  static Command draw(ClusterState state, SeededRandom dice, Member member) {
    List<Command> choices = new ArrayList<>(List.of(request(dice, member)));
    for (JobState job : state.jobs().all().toList()) {
      choices.add(
          dice.pick(
              new JobCommand.MissJob(job.group(), job.name(), job.schedule().nextDueMillis()),
              new JobCommand.DeleteJob(job.group(), job.name())));
    }
    for (LockClaimState claim : state.locks().claims()) {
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

  private static Command request(SeededRandom dice, Member member) {
    long due = 1_000L * (1 + dice.below(4));
    return new JobCommand.RequestJob(
        new LockCommand.Acquire(
            member.session(),
            member.group(),
            member.joinRevision(),
            1 + dice.below(4),
            "Job",
            1,
            0,
            false),
        dice.oneIn(2) ? JobCommand.Action.CLAIM : dice.pick(JobCommand.Action.values()),
        due,
        dice.below(3),
        dice.oneIn(4)
            ? null
            : dice.pick(
                new JobTiming("rate", due + 1_000, 500, 0), new JobTiming("delay", 0, 500, 1_000)));
  }
}
