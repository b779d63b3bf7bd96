package io.baton.coordinator.codec;

import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.job.JobAttempt;
import io.baton.coordinator.state.job.JobCommand;
import io.baton.coordinator.state.job.JobState;
import io.baton.coordinator.state.job.JobSupervision;
import io.baton.coordinator.state.job.JobTiming;
import io.baton.disk.v1.FinishJobCommand;
import io.baton.disk.v1.JobImage;
import io.baton.disk.v1.JobOutcome;
import io.baton.disk.v1.JobSchedule;
import io.baton.disk.v1.LogRequest;
import io.baton.disk.v1.MissJobCommand;
import io.baton.disk.v1.NameInGroup;
import io.baton.disk.v1.RequestJobCommand;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes stored run records, and job commands in log requests. */
final class StoredJobCodec {
  private StoredJobCodec() {}

  private static final EnumCodec<JobCommand.Action, RequestJobCommand.Action> ACTION =
      new EnumCodec<>(JobCommand.Action.class, RequestJobCommand.Action.class, "ACTION_");
  static final EnumCodec<JobAttempt.Status, JobOutcome> OUTCOME =
      new EnumCodec<>(JobAttempt.Status.class, JobOutcome.class, "JOB_OUTCOME_");

  /** Adds a command to a log request. */
  static LogRequest.Builder encode(JobCommand command, LogRequest.Builder request) {
    return switch (command) {
      case JobCommand.RequestJob c -> request(c, request);
      case JobCommand.FinishJob c ->
          request.setFinishJob(
              FinishJobCommand.newBuilder()
                  .setLock(LockCodec.encode(c.lock()))
                  .setOutcome(OUTCOME.encode(c.result().status()))
                  .setDetail(c.result().detail())
                  .setNotStarted(c.result().notStarted()));
      case JobCommand.MissJob c ->
          request.setMissJob(
              MissJobCommand.newBuilder()
                  .setGroup(c.group())
                  .setName(c.name())
                  .setDueMillis(c.dueMillis()));
      case JobCommand.DeleteJob c -> request.setDeleteJob(name(c.group(), c.name()));
      case JobCommand.RunJob c -> request.setRunJob(name(c.group(), c.name()));
      case JobCommand.SuspendJob c -> suspend(c, request);
      case JobCommand.ReviewJob c -> request.setReviewJob(name(c.group(), c.name()));
    };
  }

  private static LogRequest.Builder request(
      JobCommand.RequestJob command, LogRequest.Builder request) {
    RequestJobCommand.Builder stored =
        RequestJobCommand.newBuilder()
            .setLock(LockCodec.encode(command.lock()))
            .setAction(ACTION.encode(command.action()))
            .setDueMillis(command.dueMillis())
            .setMaxAttempts(command.maxAttempts())
            .setRequested(command.requested())
            .setUnfit(command.unfit());
    JobTiming schedule = command.schedule();
    return request.setRequestJob(schedule == null ? stored : stored.setSchedule(encode(schedule)));
  }

  private static LogRequest.Builder suspend(
      JobCommand.SuspendJob command, LogRequest.Builder request) {
    NameInGroup.Builder job = name(command.group(), command.name());
    return command.suspended() ? request.setSuspendJob(job) : request.setResumeJob(job);
  }

  private static NameInGroup.Builder name(String group, String name) {
    return NameInGroup.newBuilder().setGroup(group).setName(name);
  }

  static JobImage.Builder encode(JobState job) {
    JobAttempt last = job.last();
    JobImage.Builder image = JobImage.newBuilder();
    if (!job.supervision().equals(JobSupervision.NONE)) {
      image.setSupervision(JobSupervisionCodec.encode(job.supervision()));
    }
    return image
        .setGroup(job.group())
        .setName(job.name())
        .setDueMillis(last.dueMillis())
        .setAttempts(last.attempts())
        .setMember(last.member())
        .setEpoch(last.epoch())
        .setStartedMillis(last.startedMillis())
        .setEndedMillis(last.endedMillis())
        .setDetail(last.detail())
        .setSucceededDueMillis(job.succeededDueMillis())
        .setMissedDueMillis(job.missedDueMillis())
        .setScheduledMillis(job.scheduledMillis())
        .setOutcome(OUTCOME.encode(last.status()))
        .setSchedule(encode(job.schedule()))
        .setAccount(job.account());
  }

  private static JobSchedule.Builder encode(JobTiming schedule) {
    return JobSchedule.newBuilder()
        .setDescription(schedule.description())
        .setNextDueMillis(schedule.nextDueMillis())
        .setMaxLatenessMillis(schedule.maxLatenessMillis())
        .setFixedDelayMillis(schedule.fixedDelayMillis());
  }

  /** Returns the request's job command, or null if it has another kind of command. */
  static @Nullable Command decode(LogRequest request) throws CorruptDataException {
    return switch (request.getCommandCase()) {
      case REQUEST_JOB -> {
        var c = request.getRequestJob();
        yield new JobCommand.RequestJob(
            LockCodec.decode(c.getLock()),
            ACTION.decode(c.getAction()),
            c.getDueMillis(),
            c.getMaxAttempts(),
            c.hasSchedule() ? decode(c.getSchedule()) : null,
            c.getRequested(),
            c.getUnfit());
      }
      case FINISH_JOB -> {
        var c = request.getFinishJob();
        yield new JobCommand.FinishJob(
            LockCodec.decode(c.getLock()),
            new JobAttempt.Result(
                OUTCOME.decode(c.getOutcome()), c.getDetail(), c.getNotStarted()));
      }
      case MISS_JOB -> {
        var c = request.getMissJob();
        yield new JobCommand.MissJob(c.getGroup(), c.getName(), c.getDueMillis());
      }
      case DELETE_JOB ->
          new JobCommand.DeleteJob(
              request.getDeleteJob().getGroup(), request.getDeleteJob().getName());
      case RUN_JOB ->
          new JobCommand.RunJob(request.getRunJob().getGroup(), request.getRunJob().getName());
      case SUSPEND_JOB ->
          new JobCommand.SuspendJob(
              request.getSuspendJob().getGroup(), request.getSuspendJob().getName(), true);
      case RESUME_JOB ->
          new JobCommand.SuspendJob(
              request.getResumeJob().getGroup(), request.getResumeJob().getName(), false);
      case REVIEW_JOB ->
          new JobCommand.ReviewJob(
              request.getReviewJob().getGroup(), request.getReviewJob().getName());
      default -> null;
    };
  }

  static JobState decode(JobImage image) throws CorruptDataException {
    return new JobState(
        image.getGroup(),
        image.getName(),
        image.getAccount(),
        new JobAttempt(
            image.getDueMillis(),
            OUTCOME.decode(image.getOutcome()),
            image.getAttempts(),
            image.getMember(),
            image.getEpoch(),
            image.getStartedMillis(),
            image.getEndedMillis(),
            image.getDetail()),
        image.getSucceededDueMillis(),
        image.getMissedDueMillis(),
        decode(image.getSchedule()),
        image.getScheduledMillis(),
        image.hasSupervision()
            ? JobSupervisionCodec.decode(image.getSupervision())
            : JobSupervision.NONE);
  }

  private static JobTiming decode(JobSchedule stored) {
    return new JobTiming(
        stored.getDescription(),
        stored.getNextDueMillis(),
        stored.getMaxLatenessMillis(),
        stored.getFixedDelayMillis());
  }
}
