package io.baton.jepsen.checker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Feeds the checker histories that would excuse a grant which the policy forbids. */
final class CauseCheckerTest {
  private final SentCommands commands = new SentCommands();
  private final CauseChecker checker = new CauseChecker(commands, Map.of("m1", "h1"), Set.of());
  private long revision;

  @BeforeEach
  void grantTheSlot() {
    emit("MEMBER_JOINED", "m1", "JOINED", Map.of("readiness", "READY"));
    emit("LEASE_GRANTED", "m1", "FREE_SLOT", Map.of());
  }

  @Test
  void eachCommandAccountsForOneMove() {
    commands.record(SentCommands.Kind.SWITCHOVER, "g", 0);
    emit("LEASE_RELEASE_REQUESTED", "m1", "SWITCHOVER", Map.of());
    emit("LEASE_REVOKED", "m1", "SWITCHOVER", Map.of("trigger", "STOPPED"));
    emit("LEASE_ENDED", "m1", "STOPPED", Map.of());
    emit("LEASE_GRANTED", "m2", "SWITCHOVER", Map.of("previous", "m1"));
    assertThat(checker.violations()).isEmpty();

    emit("LEASE_RELEASE_REQUESTED", "m2", "SWITCHOVER", Map.of());
    assertThat(checker.violations())
        .containsExactly(
            "at revision 7, nothing accounts for LEASE_RELEASE_REQUESTED (SWITCHOVER) of m2 in g/0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"REVOKED", "FAILOVER", "DRAINED", "UNHEALTHY", "SPEC_CHANGED", "HANDOVER_ABORTED"})
  void reportsAMoveWithoutItsCommandOrCondition(String cause) {
    emit("LEASE_REVOKED", "m1", cause, Map.of());

    assertThat(checker.violations()).singleElement().asString().contains(cause);
  }

  @Test
  void aDrainOfTheHostAccountsForAMove() {
    emit("HOST_DRAINED", "", "REQUESTED", Map.of("host", "h1"));
    emit("LEASE_REVOKED", "m1", "DRAINED", Map.of());

    assertThat(checker.violations()).isEmpty();
  }

  @Test
  void reportsAFailoverThatIsRecordedAsASwitchover() {
    emit("LEASE_ENDED", "m1", "SESSION_EXPIRED", Map.of());
    emit("LEASE_GRANTED", "m2", "SWITCHOVER", Map.of("previous", "m1"));

    assertThat(checker.violations()).singleElement().asString().contains("LEASE_GRANTED");
  }

  @Test
  void aDrainOrARevocationMayHaveBeenInAGap() {
    revision += 5;
    emit("LEASE_REVOKED", "m1", "DRAINED", Map.of());
    emit("LEASE_ENDED", "m1", "STOPPED", Map.of());
    emit("LEASE_GRANTED", "m2", "DRAINED", Map.of("previous", "m1"));

    assertThat(checker.violations()).isEmpty();
  }

  private void emit(String type, String member, String cause, Map<String, String> details) {
    checker.onEvent(new ObservedEvent(++revision, type, "g", member, 0, 7, cause, details));
  }
}
