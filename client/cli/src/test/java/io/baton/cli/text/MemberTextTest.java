package io.baton.cli.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.files.internal.ConditionCodec;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Kind;
import io.baton.files.internal.fitness.Condition.Source;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Presence;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.Role;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemberTextTest {
  private static Member notStarted(String detail) {
    return Member.newBuilder()
        .setPresence(Presence.PRESENCE_PRESENT)
        .setRole(Role.ROLE_PASSIVE)
        .setReadiness(Readiness.READINESS_READY)
        .setStartFailed(true)
        .setReadinessDetail(detail)
        .build();
  }

  @Test
  void reportsAFailedStartOnceWithItsReason() {
    assertThat(MemberText.note(notStarted(""))).isEqualTo("could not be started");
    assertThat(MemberText.note(notStarted("could not be started: port 80 is taken")))
        .isEqualTo("could not be started: port 80 is taken");
    assertThat(MemberText.note(notStarted("check x is not run")))
        .isEqualTo("check x is not run, could not be started");
  }

  @Test
  void showsEveryConditionOnceAndARestartAsAStart() {
    Member member =
        Member.newBuilder()
            .setRole(Role.ROLE_ACTIVE)
            .setEpoch(7)
            .setFailures(1)
            .setReadinessDetail("check-not-run: check disk is not run")
            .addAllConditions(
                ConditionCodec.encode(
                    List.of(
                        new Condition(Source.CHECK, Kind.UNCHECKED, "check disk is not run"),
                        new Condition(Source.WORK, Kind.STARTING, "waits for check http"))))
            .build();

    assertThat(ListTables.role(member)).isEqualTo("STARTING");
    assertThat(MemberText.note(member))
        .isEqualTo(
            "check-not-run: check disk is not run, waits for check http, recent failures: 1");
  }
}
