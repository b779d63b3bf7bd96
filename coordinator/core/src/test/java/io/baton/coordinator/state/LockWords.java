package io.baton.coordinator.state;

import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.RoundResult;
import io.baton.coordinator.state.job.JobAttempt;
import io.baton.coordinator.state.job.JobCommand;
import io.baton.coordinator.state.job.JobControl;
import io.baton.coordinator.state.job.JobState;
import io.baton.coordinator.state.job.JobSupervision;
import io.baton.coordinator.state.job.JobTiming;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.coordinator.state.model.Entity;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;

/**
 * The commands and the output of scenario transcripts that concern locks and jobs. Times are in
 * milliseconds, and {@code number} is the agent's number for a claim, by default 1.
 *
 * <pre>
 * > acquire A G NAME number=2 permits=3 at-least=5000 wait=1
 * > release A G number=2 at-least=5000
 * > release-lock G NAME        an operator takes the lock from its holders
 * > free-lock G EPOCH          one TTL has passed since the claim was revoked
 * > rested G EPOCH             the claim's minimum hold time has passed
 * > register A G NAME next=60000 lateness=10000
 * > claim A G NAME due=60000 attempts=2 next=120000 lateness=10000
 * > claim A G NAME due=60000 unfit=1 requested=1 delay=2000 schedule=daily
 * > skip A G NAME due=60000    > read A G NAME
 * > run-job G NAME             > suspend-job G NAME         > resume-job G NAME
 * > review G NAME              the leader applies the record's deadlines
 * > finish A G INTERRUPTED not-started=1
 * > miss G NAME due=60000
 * </pre>
 */
final class LockWords {
  private LockWords() {}

  /** Parses a command of an operator or of the leader. */
  static Command command(ScenarioWords words, ClusterState state) {
    String group = words.word(1);
    return switch (words.verb()) {
      case "release-lock" -> new LockCommand.RevokeLock(group, words.word(2));
      case "free-lock" ->
          new LockCommand.FreeLock(
              Long.parseLong(words.word(2)), state.requireGroup(group).info().specRevision());
      case "rested" -> new LockCommand.Rested(Long.parseLong(words.word(2)));
      case "miss" -> new JobCommand.MissJob(group, words.word(2), words.option("due", 0));
      case "review" -> new JobCommand.ReviewJob(group, words.word(2));
      case "run-job" -> new JobCommand.RunJob(group, words.word(2));
      case "suspend-job", "resume-job" ->
          new JobCommand.SuspendJob(group, words.word(2), words.verb().equals("suspend-job"));
      default -> throw new IllegalArgumentException("unknown command: " + words);
    };
  }

  /** Parses a command of a member. */
  static Command memberCommand(ScenarioWords words, long session, long joinRevision) {
    return switch (words.verb()) {
      case "acquire" -> acquire(words, session, joinRevision);
      case "release" -> release(words, session);
      case "register", "claim", "skip", "read" ->
          new JobCommand.RequestJob(
              acquire(words, session, joinRevision),
              JobCommand.Action.valueOf(words.verb().toUpperCase(Locale.ROOT)),
              words.option("due", 0),
              (int) words.option("attempts", 1),
              new JobTiming(
                  words.option("schedule", "schedule"),
                  words.option("next", 0),
                  words.option("lateness", 0),
                  words.option("delay", 0)),
              words.option("requested", 0) == 1,
              words.option("unfit", 0) == 1);
      case "finish" ->
          new JobCommand.FinishJob(
              release(words, session),
              new JobAttempt.Result(
                  JobAttempt.Status.valueOf(words.word(3)),
                  "",
                  words.option("not-started", 0) == 1));
      default -> throw new IllegalArgumentException("unknown command: " + words);
    };
  }

  private static LockCommand.Acquire acquire(ScenarioWords words, long session, long joinRevision) {
    return new LockCommand.Acquire(
        session,
        words.word(2),
        joinRevision,
        words.option("number", 1),
        words.word(3),
        (int) words.option("permits", 1),
        words.option("at-least", 0),
        words.option("wait", 0) == 1,
        0);
  }

  private static LockCommand.Release release(ScenarioWords words, long session) {
    return new LockCommand.Release(
        session, words.word(2), words.option("number", 1), words.option("at-least", 0));
  }

  /** Describes the claims and run records that a round has changed, since few cause an event. */
  static List<String> describe(RoundResult round) {
    List<String> lines = new ArrayList<>();
    new TreeMap<>(round.touched())
        .forEach((key, changed) -> {
          Entity entity = changed.orElse(null);
          if (entity instanceof LockClaimState claim) {
            lines.add(
                "     claim %d %s session=%d %s"
                    .formatted(claim.epoch(), claim.name(), claim.session(), claim.phase()));
          } else if (entity instanceof JobState job) {
            JobAttempt last = job.last();
            lines.add(
                "     job %s due=%d attempts=%d %s"
                        .formatted(job.name(), last.dueMillis(), last.attempts(), last.status())
                    + supervision(job));
          } else if (key.kind() == Entity.Kind.CLAIM) {
            lines.add("     claim " + key.number() + " ended");
          }
        });
    return lines;
  }

  /** Describes the schedule, the requests and the problems of a record, if it has any. */
  private static String supervision(JobState job) {
    if (job.supervision().equals(JobSupervision.NONE)) {
      return "";
    }
    JobControl control = job.control();
    return " next="
        + job.schedule().nextDueMillis()
        + (control.suspended() ? " suspended" : "")
        + (control.isRequestPending() ? " requested=" + control.requestedMillis() : "")
        + (job.isRunningRequest() ? " running-request" : "")
        + (job.supervision().admission().deferredMillis() != 0 ? " deferred" : "")
        + (job.problems().isEmpty() ? "" : " " + job.problems());
  }
}
