package io.baton.operator.internal;

import io.baton.operator.ExitCode;
import io.baton.proto.v1.JobOutcome;
import io.baton.proto.v1.JobRecord;
import io.baton.proto.v1.JobRunRecord;
import io.baton.proto.v1.Presence;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Reads a job's record until a requested run has ended. It polls, because claims and successes
 * cause no events. An instance is used once.
 */
final class RequestedRunPoller {
  /** How long a member that runs the job takes to claim it at most, even if it is unfit. */
  private static final Duration CLAIM_TIME = Duration.ofSeconds(15);

  private final ClusterClient cluster;
  private final Supplier<JobRecord> reader;
  private final long requestedMillis;
  private final Consumer<String> progress;
  private Deadline claimBy = Deadline.in(CLAIM_TIME);
  private String awaited = "a member to claim the run";
  private boolean hasMembers;

  RequestedRunPoller(
      ClusterClient cluster,
      Supplier<JobRecord> reader,
      long requestedMillis,
      Consumer<String> progress) {
    this.cluster = cluster;
    this.reader = reader;
    this.requestedMillis = requestedMillis;
    this.progress = progress;
  }

  JobRunRecord await(Duration timeout) {
    Polling polling = new Polling(timeout, progress);
    while (true) {
      JobRecord job = Polling.tryRead(reader).orElse(null);
      if (job == null) {
        awaitOtherThanClaim("a coordinator to respond");
      } else if (earlierResult(job).isPresent()) {
        return earlierResult(job).orElseThrow();
      } else if (hasEnded(job)) {
        return job.getRequestedRun();
      }
      if (!polling.pause(awaited)) {
        throw new CommandFailure(
            ExitCode.OUTCOME_OPEN,
            "timed out waiting for " + awaited + "; the request stays in place: baton jobs --runs");
      }
    }
  }

  /** Returns the result from the recent runs, if a later request has been claimed since. */
  private Optional<JobRunRecord> earlierResult(JobRecord job) {
    return job.getRecentRunsList().stream()
        .filter(run -> job.getRequestedRun().getDueMillis() > requestedMillis)
        .filter(run ->
            run.getRequested() && run.getDueMillis() == requestedMillis && !run.getNotStarted())
        .findFirst();
  }

  private boolean hasEnded(JobRecord job) {
    JobRunRecord run = job.getRequestedRun();
    if (job.getRequestedMillis() != 0 && job.getRequestedMillis() == requestedMillis) {
      awaitClaim(job);
      return false;
    }
    if (run.getDueMillis() > requestedMillis) {
      throw new CommandFailure(
          ExitCode.OUTCOME_OPEN,
          "a later request has replaced the result; look it up with: baton jobs --runs");
    }
    if (!job.hasRequestedRun() || run.getDueMillis() != requestedMillis || run.getNotStarted()) {
      boolean tried = run.getDueMillis() == requestedMillis && !run.getDetail().isEmpty();
      throw new CommandFailure(
          ExitCode.FAILED,
          "the request has expired, because no member started the run within the job's maximum lateness"
              + (tried ? " (" + run.getMember() + ": " + run.getDetail() + ")" : ""));
    }
    awaitOtherThanClaim("the run on " + run.getMember() + " to end");
    return run.getOutcome() != JobOutcome.JOB_OUTCOME_RUNNING;
  }

  private void awaitClaim(JobRecord job) {
    if (job.getOutcome() == JobOutcome.JOB_OUTCOME_RUNNING) {
      awaitOtherThanClaim("the scheduled run on " + job.getMember() + " to end");
      return;
    }
    awaited = "a member to claim the run";
    if (!hasMembers) {
      hasMembers =
          new PagedLister(cluster, false)
              .members(job.getGroup()).stream()
                  .anyMatch(member -> member.getPresence() != Presence.PRESENCE_GONE);
    }
    if (!hasMembers || claimBy.hasPassed()) {
      throw new CommandFailure(ExitCode.OUTCOME_OPEN, unclaimed(job));
    }
  }

  private String unclaimed(JobRecord job) {
    long latenessMillis = job.getMaxLatenessMillis();
    return "the run is requested, but "
        + (hasMembers ? "no member has claimed it" : "the group has no member now")
        + "; the next invocation of baton once, or the next instance that has the job, runs it"
        + (latenessMillis == 0
            ? ""
            : " if that starts by "
                + Instant.ofEpochSecond((requestedMillis + latenessMillis) / 1_000));
  }

  private void awaitOtherThanClaim(String phrase) {
    awaited = phrase;
    claimBy = Deadline.in(CLAIM_TIME);
  }
}
