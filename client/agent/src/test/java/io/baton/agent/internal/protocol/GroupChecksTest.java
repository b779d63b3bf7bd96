package io.baton.agent.internal.protocol;

import static io.baton.agent.internal.protocol.CoreScript.hold;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Cause;
import io.baton.agent.Readiness;
import io.baton.agent.internal.protocol.health.CheckDefinition;
import io.baton.agent.internal.protocol.health.CheckResults;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests how the core handles the health checks in a group's spec, and which readiness the member
 * reports until they pass.
 */
final class GroupChecksTest {
  private static final CheckDefinition DISK =
      new CheckDefinition("disk", CheckDefinition.Kind.DISK, List.of("/"), 1, 2_000, 1_000, 1, 3);

  private static final CheckDefinition WEB =
      new CheckDefinition("web", CheckDefinition.Kind.TCP, List.of("h:80"), 0, 2_000, 1_000, 1, 3);

  private final CoreScript script = new CoreScript();

  @Test
  void checksReceivedWithTheJoinDelayReadinessUntilTheyPass() {
    script.checks = List.of(DISK);
    script.core.start(script.now());
    script.welcome();
    script.receive(script.assignment());
    script.acceptJoin();

    assertThat(script.takeEffects()).contains("checks [disk]");
    assertThat(script.lastJoin().readiness()).isEqualTo(Readiness.READY);
    assertThat(script.lastReport().readiness()).isEqualTo(Readiness.SYNCING);
    assertThat(script.lastReport().health().reason())
        .isEqualTo("health checks have not passed yet");

    script.core.setChecks(script.now(), CoreScript.GROUP, CheckResults.NONE);

    assertThat(script.lastReport().readiness()).isEqualTo(Readiness.READY);
  }

  @Test
  void unchangedChecksAreDeliveredOnlyOnce() {
    script.joined();
    script.checks = List.of(DISK);
    script.receive(script.assignment(hold(30)));
    script.receive(script.assignment(hold(30)));
    script.receive(script.assignment(hold(30), hold(1, 31)));

    assertThat(script.takeEffects()).containsOnlyOnce("checks [disk]");
    script.checks = List.of();
    script.receive(script.assignment(hold(30)));
    assertThat(script.takeEffects()).contains("checks []");
  }

  @Test
  void onlyANewCheckDelaysReadiness() {
    script.joined();
    script.checks = List.of(DISK, WEB);
    script.receive(script.assignment());
    script.core.setChecks(script.now(), CoreScript.GROUP, CheckResults.NONE);
    int before = script.sent(OutboundMessage.Report.class).size();

    script.checks = List.of(WEB, DISK);
    script.receive(script.assignment());
    script.checks = List.of(WEB);
    script.receive(script.assignment());

    assertThat(script.takeEffects()).contains("checks [web, disk]", "checks [web]");
    assertThat(script.sent(OutboundMessage.Report.class)).hasSize(before);
    script.checks = List.of(WEB, DISK);
    script.receive(script.assignment());
    assertThat(script.lastReport().readiness()).isEqualTo(Readiness.SYNCING);
  }

  /**
   * The member rejoins with its current readiness, but the coordinator accepts READY only from a
   * report.
   */
  @Test
  void aRejoinedMemberReportsThatItsExistingChecksPass() {
    script.checks = List.of(DISK);
    script.core.start(script.now());
    script.welcome();
    script.receive(script.assignment());
    script.acceptJoin();
    script.core.setChecks(script.now(), CoreScript.GROUP, CheckResults.NONE);
    script.receive(script.endedAssignment(Cause.REVOKED));
    script.advance(1_000);
    int before = script.sent(OutboundMessage.Report.class).size();
    script.takeEffects();

    script.receive(
        new InboundMessage.JoinAnswer(
            CoreScript.SESSION,
            script.revision,
            script.lastJoin().joinId(),
            CoreScript.GROUP,
            new InboundMessage.Coverage(CoreScript.GROUP, script.revision, 10_000, false),
            null,
            null));

    assertThat(script.sent(OutboundMessage.Report.class)).hasSizeGreaterThan(before);
    assertThat(script.lastReport().readiness()).isEqualTo(Readiness.READY);
    assertThat(script.takeEffects()).doesNotContain("checks [disk]", "checks []");
  }

  @Test
  void theAssignmentOfAnEndedMembershipDoesNotChangeTheChecks() {
    script.checks = List.of(DISK);
    script.joined();
    script.receive(script.assignment(hold(30)));
    script.onActiveReturns(30, null);
    script.takeEffects();

    script.receive(script.endedAssignment(Cause.REVOKED, hold(30)));

    assertThat(script.takeEffects()).noneMatch(line -> line.startsWith("checks"));
  }
}
