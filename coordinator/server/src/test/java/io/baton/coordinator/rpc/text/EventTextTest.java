package io.baton.coordinator.rpc.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.HistoryLane;
import io.baton.coordinator.state.model.PendingDelay;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the sentences of events about members, jobs, locks and replicated data. */
final class EventTextTest {
  private static String text(HistoryEvent.Type type, Map<String, String> details) {
    return EventText.of(
        new HistoryEvent(
            1,
            0,
            type,
            "g",
            "a",
            0,
            0,
            0,
            null,
            Actor.SYSTEM,
            List.of(),
            0,
            details,
            null,
            HistoryLane.GENERAL));
  }

  @Test
  void aFailedRunHasItsAttemptNumber() {
    assertThat(text(HistoryEvent.Type.JOB_FAILED, Map.of("attempt", "2", "reason", "exit code 1")))
        .endsWith("failed on a in attempt 2 (exit code 1).");
  }

  @Test
  void aTimerIsDescribedInWords() {
    for (PendingDelay.Kind kind : PendingDelay.Kind.values()) {
      assertThat(text(HistoryEvent.Type.WAIT_PASSED, Map.of("wait", kind.name(), "millis", "5000")))
          .doesNotContain(kind.name())
          .contains("group g", "5s");
    }
  }

  @Test
  void aMissedRunMayStandForSeveral() {
    assertThat(text(HistoryEvent.Type.JOB_MISSED, Map.of("reason", "superseded")))
        .endsWith("was missed (superseded). Later runs may be missing too.");
  }

  @Test
  void aRevokedLockLeavesItToClientsToNameTheOperator() {
    assertThat(text(HistoryEvent.Type.LOCK_REVOKED, Map.of("lock", "x")))
        .isEqualTo("Lock x of group g was forcibly released.");
  }

  @Test
  void aChangeOfTheInSyncSetListsItsMembers() {
    assertThat(text(HistoryEvent.Type.IN_SYNC_CHANGED, Map.of("members", "a,b", "removed", "c")))
        .isEqualTo("The in-sync set of group g is a, b; removed c.");
  }

  @Test
  void aChangeOfReadinessGivesItsReason() {
    assertThat(
            text(
                HistoryEvent.Type.READINESS_CHANGED,
                Map.of("readiness", "SYNCING", "detail", "cloning")))
        .endsWith("is now SYNCING (cloning).");
  }
}
