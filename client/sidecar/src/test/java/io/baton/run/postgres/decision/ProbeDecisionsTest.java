package io.baton.run.postgres.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.run.postgres.decision.ServerState.Startup;
import io.baton.run.postgres.decision.StandbyConfirmations.Confirmed;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ProbeDecisionsTest {
  private static ServerState standby(Startup startup, long received, long replayed) {
    return new ServerState(true, "1", "1", startup, received, replayed, received, 0, 0);
  }

  private static String report(ServerState state, String obstacle) {
    return ProbeReport.replica(state, "id", state.showsEndOfLocalWal(), obstacle).toString();
  }

  @Test
  void aStandbyHasNoPositionUntilItHasReplayedItsLocalWal() {
    assertThat(report(standby(Startup.BUSY, 0, 100), "")).doesNotContain("offset", "ready");
    assertThat(report(standby(Startup.OUT_OF_WAL, 0, 200), ""))
        .contains("offset=200\n", "ready=yes");
  }

  @Test
  void anIncompleteRecordIsNotKept() {
    assertThat(report(standby(Startup.OUT_OF_WAL, 8192, 8000), "")).contains("offset=8000\n");
    assertThat(standby(Startup.BUSY, 8192, 100).isDetached()).isFalse();
    assertThat(standby(Startup.BUSY, 8200, 100).isDetached()).isTrue();
  }

  @Test
  void aBlockedStandbyIsReadyOnlyIfAPromotionWouldWork() {
    assertThat(report(standby(Startup.CONFLICT, 500, 100), ""))
        .contains("offset=500\n", "applied=100\n", "ready=yes", "replay-problem=replay waits");
    assertThat(report(standby(Startup.PAUSED, 500, 100), "limits"))
        .contains("offset=500\n", "replay-problem=limits")
        .doesNotContain("ready");
  }

  @Test
  void aWaitForACursorsBufferIsAConflictAlsoInPostgres19() {
    assertThat(Startup.of("BufferPin", "BufferPin")).isEqualTo(Startup.CONFLICT);
    assertThat(Startup.of("Buffer", "BufferCleanup")).isEqualTo(Startup.CONFLICT);
    assertThat(Startup.of("Buffer", "BufferExclusive")).isEqualTo(Startup.BUSY);
  }

  @Test
  void aPrimaryAppliesOnlyUpToACertainEndOfARecord() {
    for (long flushed : List.of(8192L, 8200L)) {
      ServerState state = new ServerState(false, "1", "1", Startup.BUSY, 0, 0, flushed, 0, 0);
      assertThat(ProbeReport.primary(state, "id", 40, Map.of()).toString())
          .contains("applied=" + (flushed == 8192 ? 40 : flushed) + "\n");
    }
  }

  @Test
  void replayCountsOnlyWhileCommitsWaitForIt() {
    StandbyConfirmations confirmations = new StandbyConfirmations();
    List<String> sync = List.of("b");
    Map<String, Confirmed> blocked = Map.of("b", new Confirmed(90, 10));

    assertThat(confirmations.onSample(blocked, sync, Set.of("1"), 90, false))
        .containsEntry("b", 90L);
    assertThat(confirmations.onSample(blocked, sync, Set.of("2"), 90, false))
        .containsEntry("b", 90L);
    assertThat(confirmations.onSample(blocked, sync, Set.of("2"), 90, false))
        .containsEntry("b", 10L);
    assertThat(confirmations.onSample(blocked, List.of(), Set.of(), 90, false))
        .containsEntry("b", 10L);
    assertThat(
            confirmations.onSample(Map.of("b", new Confirmed(99, 90)), sync, Set.of(), 99, false))
        .containsEntry("b", 99L);
  }

  @Test
  void aCommitThatWaitsForAMissingStandbyBlamesNoOther() {
    StandbyConfirmations confirmations = new StandbyConfirmations();
    for (int i = 0; i < 3; i++) {
      assertThat(
              confirmations.onSample(
                  Map.of("b", new Confirmed(90, 10)),
                  List.of("b", "_missing"),
                  Set.of("1"),
                  90,
                  false))
          .containsEntry("b", 90L);
    }
  }

  @Test
  void aLogicalSlotThatWillNotFailOverIsReported() {
    assertThat(new LogicalSlot("s", false, false, true).warning(15, false, false))
        .contains("needs PostgreSQL 17");
    assertThat(new LogicalSlot("s", true, false, true).warning(18, false, false))
        .contains("sync_replication_slots");
    assertThat(new LogicalSlot("s", true, false, true).warning(18, true, true))
        .contains("former primary");
    assertThat(new LogicalSlot("s", true, true, true).warning(18, true, true)).isEmpty();
  }
}
