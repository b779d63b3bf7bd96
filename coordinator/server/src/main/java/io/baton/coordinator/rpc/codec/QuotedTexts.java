package io.baton.coordinator.rpc.codec;

import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.JobOutcome;
import io.baton.proto.v1.JobResult;
import io.baton.proto.v1.ReplicaDetails;
import io.baton.proto.v1.ReplicaReport;
import io.baton.proto.v1.Report;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Removes exception messages and programs' output from the texts of an agent that has not set
 * {@code Open.omits_messages}, as one of 0.6.0 has not.
 *
 * <p>Such an agent does not mark what it quotes, so each text is cut after the first phrase with
 * which 0.6.0 introduces a quotation. A user's own reason can be cut too, if it has such a phrase.
 */
public final class QuotedTexts {
  private static final String SEE_LOG = " (see the member's log)";
  private static final String CLASS = "(?:[a-z_]\\w*+\\.){1,20}+[A-Z][\\w$]*+";

  /** Matches up to the end of the agent's own words. */
  private static final Pattern QUOTATION =
      Pattern.compile(
          String.join(
              "|",
              "(?=; last output: )",
              "\\b" + CLASS + "(?=: )",
              "\\bcheck \\S+(?=: )",
              "\\b(?:failed|invalid output|cannot [^:;]{1,80}+|probes|to follow [^:;]{1,80}+)"
                  + "(?=: (?!the command |"
                  + CLASS
                  + "(?:: |$)))"));

  /** The starts of a failed run's text that are not a bare message from the local API. */
  private static final Pattern KNOWN_RUN_FAILURE =
      Pattern.compile("the (?:command|program) |" + CLASS + "(?:: |$)");

  private QuotedTexts() {}

  /** Returns the message without quotations. */
  public static AgentMessage removeFrom(AgentMessage message) {
    AgentMessage.Builder builder = message.toBuilder();
    if (message.hasReport()) {
      removeFrom(builder.getReportBuilder());
    } else if (message.getRelease().hasResult()) {
      removeFrom(builder.getReleaseBuilder().getResultBuilder());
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
    report.setReadinessDetail(cut(report.getReadinessDetail()));
    report.setObstacleDetail(cut(report.getObstacleDetail()));
    report.getLapsedBuilderList().forEach(each -> each.setDetail(cut(each.getDetail())));
    report.getReleasingBuilderList().forEach(each -> each.setDetail(cut(each.getDetail())));
    report.getForcedBuilderList().forEach(each -> each.setDetail(cut(each.getDetail())));
    if (report.hasReplica()) {
      removeFrom(report.getReplicaBuilder());
    }
  }

  private static void removeFrom(ReplicaReport.Builder replica) {
    if (replica.hasDetails()) {
      ReplicaDetails.Builder details = replica.getDetailsBuilder();
      details.setWarning(cut(details.getWarning()));
      details.setReplayProblem(cut(details.getReplayProblem()));
      if (!details.getTaskError().isEmpty()) {
        details.setTaskError("an error" + SEE_LOG); // It is a bare message.
      }
    }
  }

  private static void removeFrom(JobResult.Builder result) {
    String text = result.getDetail();
    boolean bare =
        result.getOutcome() == JobOutcome.JOB_OUTCOME_FAILED
            && !text.isEmpty()
            && !KNOWN_RUN_FAILURE.matcher(text).lookingAt();
    result.setDetail(bare ? "an error" + SEE_LOG : cut(text));
  }

  private static String cut(String text) {
    String kept = text.substring(0, Math.min(text.length(), FieldValidation.MAX_REASON_CHARS));
    Matcher words = QUOTATION.matcher(kept);
    return words.find() ? kept.substring(0, words.end()) + SEE_LOG : kept;
  }
}
