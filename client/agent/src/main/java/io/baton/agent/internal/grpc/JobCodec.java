package io.baton.agent.internal.grpc;

import io.baton.agent.internal.protocol.job.JobOutcome;
import io.baton.agent.internal.protocol.job.JobRequest;
import io.baton.agent.internal.protocol.job.JobResult;
import io.baton.agent.internal.protocol.job.JobStatus;
import io.baton.proto.v1.JobAction;
import io.baton.proto.v1.JobRecord;
import io.baton.proto.v1.JobSchedule;

/** Converts the parts of lock messages that concern jobs to and from protobuf. */
final class JobCodec {
  private JobCodec() {}

  static io.baton.proto.v1.JobRequest encode(JobRequest request) {
    io.baton.proto.v1.JobRequest.Builder encoded =
        io.baton.proto.v1.JobRequest.newBuilder()
            .setAction(
                switch (request.action()) {
                  case READ -> JobAction.JOB_ACTION_READ;
                  case REGISTER -> JobAction.JOB_ACTION_REGISTER;
                  case CLAIM -> JobAction.JOB_ACTION_CLAIM;
                  case SKIP -> JobAction.JOB_ACTION_SKIP;
                })
            .setDueMillis(request.dueMillis())
            .setMaxAttempts(request.maxAttempts())
            .setRequested(request.requested())
            .setUnfit(request.unfit());
    JobRequest.Registration registration = request.registration();
    if (registration != null) {
      encoded.setSchedule(
          JobSchedule.newBuilder()
              .setDescription(registration.description())
              .setNextDueMillis(registration.nextDueMillis())
              .setMaxLatenessMillis(registration.maxLatenessMillis())
              .setFixedDelayMillis(registration.fixedDelayMillis()));
    }
    return encoded.build();
  }

  static io.baton.proto.v1.JobResult encode(JobResult result) {
    return io.baton.proto.v1.JobResult.newBuilder()
        .setOutcome(
            switch (result.outcome()) {
              case SUCCEEDED -> io.baton.proto.v1.JobOutcome.JOB_OUTCOME_SUCCEEDED;
              case FAILED -> io.baton.proto.v1.JobOutcome.JOB_OUTCOME_FAILED;
              case INTERRUPTED, RUNNING, NEVER_RUN ->
                  io.baton.proto.v1.JobOutcome.JOB_OUTCOME_INTERRUPTED;
            })
        .setDetail(result.detail())
        .setNotStarted(!result.started())
        .build();
  }

  static JobStatus decode(io.baton.proto.v1.JobStatus status) {
    JobRecord record = status.getRecord();
    JobOutcome outcome =
        switch (record.getOutcome()) {
          // An outcome of a newer version is neither awaited nor retried.
          case JOB_OUTCOME_UNSPECIFIED, UNRECOGNIZED -> JobOutcome.NEVER_RUN;
          case JOB_OUTCOME_RUNNING -> JobOutcome.RUNNING;
          case JOB_OUTCOME_SUCCEEDED -> JobOutcome.SUCCEEDED;
          case JOB_OUTCOME_FAILED -> JobOutcome.FAILED;
          case JOB_OUTCOME_INTERRUPTED -> JobOutcome.INTERRUPTED;
        };
    return new JobStatus(
        new JobStatus.LastRun(
            record.getDueMillis(),
            outcome,
            record.getAttempts(),
            record.getMember(),
            record.getEndedMillis()),
        new JobStatus.Expected(
            record.getSchedule(), record.getScheduledMillis(), record.getNextDueMillis()),
        record.getMissedDueMillis(),
        new JobStatus.Orders(
            record.getSuspended(), record.getRequestedMillis(), record.getRemediedDueMillis()),
        status.getLeaderMillis());
  }
}
