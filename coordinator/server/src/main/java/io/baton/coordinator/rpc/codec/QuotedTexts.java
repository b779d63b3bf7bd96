package io.baton.coordinator.rpc.codec;

import io.baton.files.internal.fitness.DetailCodes;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.JobResult;
import io.baton.proto.v1.ReplicaDetails;
import io.baton.proto.v1.ReplicaReport;
import io.baton.proto.v1.Report;

/**
 * Removes the free texts of an agent that has not set {@code Open.omits_messages}, as one of 0.6.0
 * has not. Any of them may quote an exception's message or a program's output. Only a code of
 * {@link DetailCodes} is kept, and whether a text was empty, because decisions depend on those.
 */
public final class QuotedTexts {
  private static final String SEE_LOG = "see the member's log";

  private QuotedTexts() {}

  /** Returns the message without its free texts. */
  public static AgentMessage removeFrom(AgentMessage message) {
    AgentMessage.Builder builder = message.toBuilder();
    if (message.hasReport()) {
      removeFrom(builder.getReportBuilder());
    } else if (message.getRelease().hasResult()) {
      JobResult.Builder result = builder.getReleaseBuilder().getResultBuilder();
      result.setDetail(codeOnly(result.getDetail()));
    } else if (message.getJoin().getClaim().hasReplica()) {
      removeFrom(builder.getJoinBuilder().getClaimBuilder().getReplicaBuilder());
    }
    message
        .getKeepAlive()
        .getProgressMap()
        .forEach((group, progress) -> {
          if (progress.hasReplica()) {
            var changed = progress.toBuilder();
            removeFrom(changed.getReplicaBuilder());
            builder.getKeepAliveBuilder().putProgress(group, changed.build());
          }
        });
    return builder.build();
  }

  private static void removeFrom(Report.Builder report) {
    report.setReadinessDetail(codeOnly(report.getReadinessDetail()));
    report.setObstacleDetail(codeOnly(report.getObstacleDetail()));
    report.getLapsedBuilderList().forEach(each -> each.setDetail(codeOnly(each.getDetail())));
    report.getReleasingBuilderList().forEach(each -> each.setDetail(codeOnly(each.getDetail())));
    report.getForcedBuilderList().forEach(each -> each.setDetail(codeOnly(each.getDetail())));
    if (report.hasReplica()) {
      removeFrom(report.getReplicaBuilder());
    }
  }

  private static void removeFrom(ReplicaReport.Builder replica) {
    if (replica.hasDetails()) {
      ReplicaDetails.Builder details = replica.getDetailsBuilder();
      details.setWarning(codeOnly(details.getWarning()));
      details.setReplayProblem(codeOnly(details.getReplayProblem()));
      details.setRestartReason(codeOnly(details.getRestartReason()));
      details.setTaskError(codeOnly(details.getTaskError()));
      String progress = details.getActivity().getProgress();
      if (!progress.isEmpty()) {
        // Each new text counts as progress, so different texts must stay different.
        details.getActivityBuilder().setProgress("step " + (progress.hashCode() & 0xffff));
      }
    }
  }

  private static String codeOnly(String text) {
    if (text.isEmpty() || text.equals(DetailCodes.ONE_COMMAND)) {
      return text;
    }
    return DetailCodes.codeOf(text)
        .map(code -> code.equals(text) ? code : code + ": " + SEE_LOG)
        .orElse(SEE_LOG);
  }
}
