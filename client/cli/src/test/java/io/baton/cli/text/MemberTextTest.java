package io.baton.cli.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.Member;
import io.baton.proto.v1.Presence;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.Role;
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
}
