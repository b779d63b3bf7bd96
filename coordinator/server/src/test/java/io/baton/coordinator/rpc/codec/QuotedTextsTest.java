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

/** The texts are in the forms that agents of 0.6.0 send. */
final class QuotedTextsTest {
  private static final String SEE_LOG = " (see the member's log)";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "the command exited with status 3|; last output: secret",
        "the service failed: the command was killed by SIGSEGV|; last output: secret",
        "command-crashing: more than three failures in a row: the command exited with status 1|; last output: secret",
        "java.sql.SQLException|: secret",
        "could not be started: com.shop.Orders$Closed|: secret",
        "onPassive failed: java.io.IOException|: secret",
        "check spec/web|: http://host/?key=secret returned status 500",
        "the probe failed|: secret",
        "cannot follow db-1|: postgres follow failed: secret",
        "the work of process 12 (python3) failed|: ValueError('secret')",
        "the service refuses Baton's probes|: the server rejects INFO: secret"
      })
  void everyTextOfAReportEndsBeforeItsQuotation(String words, String quotation) {
    assertThat(QuotedTexts.removeFrom(report(words + quotation)))
        .isEqualTo(report(words + SEE_LOG));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "maintenance: back at noon",
        "check spec/web has not passed yet",
        "stuck: deadlock at Orders.open:7 < Service.run:12"
      })
  void otherTextsStay(String text) {
    assertThat(QuotedTexts.removeFrom(report(text))).isEqualTo(report(text));
  }

  private static AgentMessage report(String text) {
    Report.Builder report = Report.newBuilder().setReadinessDetail(text).setObstacleDetail(text);
    report.addLapsedBuilder().setDetail(text);
    report.addReleasingBuilder().setDetail(text);
    report.addForcedBuilder().setDetail(text);
    report.getReplicaBuilder().getDetailsBuilder().setWarning(text).setReplayProblem(text);
    return AgentMessage.newBuilder().setReport(report).build();
  }

  @ParameterizedTest
  @ValueSource(strings = {"secret", "ValueError('secret')", "java.io.IOException: secret"})
  void aFailedRunOrTaskKeepsNoMessage(String text) {
    AgentMessage.Builder release = AgentMessage.newBuilder();
    release
        .getReleaseBuilder()
        .getResultBuilder()
        .setOutcome(JobOutcome.JOB_OUTCOME_FAILED)
        .setDetail(text);
    Progress.Builder progress = Progress.newBuilder();
    progress.getReplicaBuilder().getDetailsBuilder().setTaskError(text);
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
