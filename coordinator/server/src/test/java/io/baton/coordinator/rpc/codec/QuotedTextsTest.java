package io.baton.coordinator.rpc.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.JobOutcome;
import io.baton.proto.v1.Progress;
import io.baton.proto.v1.Report;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which texts of an agent of 0.6.0 reach the cluster. */
final class QuotedTextsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "the command exited with status 3; last output: secret|see the member's log",
        "secret|see the member's log",
        "stuck secret|see the member's log",
        "stuck: secret|stuck: see the member's log",
        "could not be started: secret|could not be started: see the member's log"
      })
  void everyTextOfAReportKeepsOnlyItsCode(String sent, String stored) {
    assertThat(QuotedTexts.removeFrom(report(sent))).isEqualTo(report(stored));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "runs a command under a lock, and takes no lease"})
  void anEmptyTextAndABareCodeStay(String text) {
    assertThat(QuotedTexts.removeFrom(report(text))).isEqualTo(report(text));
  }

  private static AgentMessage report(String text) {
    Report.Builder report = Report.newBuilder().setReadinessDetail(text).setObstacleDetail(text);
    report.addLapsedBuilder().setDetail(text);
    report.addReleasingBuilder().setDetail(text);
    report.addForcedBuilder().setDetail(text);
    report
        .getReplicaBuilder()
        .getDetailsBuilder()
        .setWarning(text)
        .setReplayProblem(text)
        .setRestartReason(text);
    return AgentMessage.newBuilder().setReport(report).build();
  }

  @ParameterizedTest
  @ValueSource(strings = {"secret", "the command printed secret"})
  void aFailedRunOrTaskKeepsNoMessage(String text) {
    AgentMessage.Builder release = AgentMessage.newBuilder();
    release
        .getReleaseBuilder()
        .getResultBuilder()
        .setOutcome(JobOutcome.JOB_OUTCOME_FAILED)
        .setDetail(text);
    Progress.Builder progress = Progress.newBuilder();
    progress
        .getReplicaBuilder()
        .getDetailsBuilder()
        .setTaskError(text)
        .getActivityBuilder()
        .setProgress(text);
    AgentMessage.Builder keepAlive = AgentMessage.newBuilder();
    keepAlive.getKeepAliveBuilder().putProgress("db", progress.build());

    assertThat(QuotedTexts.removeFrom(release.build()).toString()).doesNotContain("secret");
    assertThat(QuotedTexts.removeFrom(keepAlive.build()).toString())
        .contains("task_error")
        .doesNotContain("secret");
  }

  @Test
  void aMessageWithoutTextsIsUnchanged() {
    AgentMessage.Builder message = AgentMessage.newBuilder();
    message.getJoinBuilder().setGroup("db");

    assertThat(QuotedTexts.removeFrom(message.build())).isEqualTo(message.build());
  }
}
