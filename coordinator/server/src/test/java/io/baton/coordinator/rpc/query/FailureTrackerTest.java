package io.baton.coordinator.rpc.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.HistoryLane;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.RecentFailures;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class FailureTrackerTest {

  private final FailureTracker tracker = new FailureTracker();
  private long revision = 100;

  @Test
  void eachFailedLeaseOfALoopCountsOnce() {
    loop(ChangeCause.SERVICE_FAILED);

    assertThat(published(GroupScope.ALL))
        .singleElement()
        .satisfies(failures -> {
          assertThat(failures.getAtMillisList()).hasSize(4);
          assertThat(failures.getDetail()).isEqualTo("exited with status 3");
        });
  }

  @Test
  void plannedHandoversAreNoFailures() {
    loop(ChangeCause.SWITCHOVER);

    assertThat(published(GroupScope.ALL)).isEmpty();
  }

  @Test
  void aResignationIsAFailureIfTheMemberThenReportsThatItIsUnhealthy() {
    resignations("SYNCING", "READY", "UNHEALTHY");
    assertThat(published(GroupScope.ALL)).isEmpty();

    resignations("SYNCING", "UNHEALTHY", "UNHEALTHY", "READY");
    assertThat(published(GroupScope.ALL))
        .singleElement()
        .satisfies(failures -> assertThat(failures.getAtMillisList()).hasSize(4));
  }

  private void resignations(String... readinessAfterEach) {
    for (int i = 0; i < 4; i++) {
      event(HistoryEvent.Type.LEASE_RELEASE_REQUESTED, ++revision, ChangeCause.RESIGNED);
      for (String readiness : readinessAfterEach) {
        event(HistoryEvent.Type.READINESS_CHANGED, 0, null, Map.of("readiness", readiness));
      }
    }
  }

  @Test
  void leasesThatWereHeldTogetherAndLostTogetherAreNoLoop() {
    for (long epoch = 1; epoch <= 10; epoch++) {
      event(HistoryEvent.Type.LEASE_ENDED, epoch, ChangeCause.SESSION_EXPIRED);
    }

    assertThat(published(GroupScope.ALL)).isEmpty();
  }

  @Test
  void anotherTeamSeesNothingAndARemovedGroupIsForgotten() {
    loop(ChangeCause.CRASHED);
    assertThat(published(new GroupScope(true, List.of("shop")))).isEmpty();

    event(HistoryEvent.Type.GROUP_REMOVED, 0, ChangeCause.REQUESTED);
    assertThat(published(GroupScope.ALL)).isEmpty();
  }

  private void loop(ChangeCause cause) {
    for (int i = 0; i < 4; i++) {
      long epoch = ++revision;
      event(HistoryEvent.Type.LEASE_REVOKED, epoch, cause);
      event(HistoryEvent.Type.LEASE_ENDED, epoch, cause);
    }
  }

  private void event(HistoryEvent.Type type, long epoch, ChangeCause cause) {
    event(type, epoch, cause, Map.of("detail", "exited with status 3"));
  }

  private void event(
      HistoryEvent.Type type, long epoch, ChangeCause cause, Map<String, String> details) {
    revision++;
    tracker.onEvent(
        new HistoryEvent(
            revision,
            revision * 1_000,
            type,
            "web",
            "a",
            0,
            epoch,
            0,
            cause,
            new Actor("", ""),
            List.of(),
            0,
            details,
            null,
            HistoryLane.GENERAL));
  }

  private List<RecentFailures> published(GroupScope scope) {
    GetStatusResponse.Builder status = GetStatusResponse.newBuilder().setAtMillis(revision * 1_000);
    tracker.addTo(status, scope);
    return status.getRecentFailuresList();
  }
}
