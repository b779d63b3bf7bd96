package io.baton.run.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.run.api.HolderReports.Progress;
import io.baton.run.api.ProgressWatch.Finding;
import io.baton.run.api.ProgressWatch.Request;
import io.baton.run.api.ProgressWatch.Sample;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ProgressWatchTest {
  private final List<Request> requests = new ArrayList<>();
  private ProgressWatch watch = new ProgressWatch(0, true);
  private HolderReports reports = HolderReports.NONE;
  private Duration maxSilence = Duration.ofSeconds(30);
  private long nowNanos;
  private boolean overdue;
  private boolean ending;
  private boolean heard = true;

  @Test
  void aSilenceThatTheHolderConfirmsIsAVerdictUntilTheGrantEnds() {
    beat(Progress.TRUE);
    assertThat(after(30)).isEqualTo(Finding.NONE);
    assertThat(requests).containsExactly(Request.INSPECT);
    assertThat(confirm()).isEqualTo(Finding.STALLED);
    assertThat(watch.hasResumed()).isFalse();
    assertThat(beat(Progress.TRUE)).isEqualTo(Finding.STALLED);
    assertThat(watch.hasResumed()).isTrue();
  }

  @Test
  void theLastSignMayBeAsOldAsTheReportBeforeItsOwn() {
    after(10);
    beat(Progress.TRUE);
    after(1);
    beat(Progress.TRUE);
    after(34);
    assertThat(watch.workedAtNanos()).hasValue(Duration.ofSeconds(10).toNanos());
  }

  @Test
  void aSignThatNoHeartbeatHasCarriedYetPreventsTheVerdict() {
    beat(Progress.TRUE);
    after(31);
    beat(Progress.TRUE);
    assertThat(after(29)).isEqualTo(Finding.NONE);
  }

  @Test
  void aHolderThatCannotRespondIsJudgedWithoutItsStack() {
    beat(Progress.TRUE);
    assertThat(after(34)).isEqualTo(Finding.STALLED);
    assertThat(requests).containsExactly(Request.INSPECT, Request.DUMP);
  }

  @Test
  void aClientThatSendsNoSignsIsUnwatchedAndKilledAsBefore() {
    reports = reports.withHeartbeat(Optional.empty(), Optional.empty());
    assertThat(after(3_600)).isEqualTo(Finding.UNWATCHED);
    assertThat(requests).isEmpty();
    assertThat(watch.defersKill(reports, maxSilence)).isFalse();
    maxSilence = Duration.ZERO;
    assertThat(after(1)).isEqualTo(Finding.NONE);
  }

  @Test
  void workThatOnlyWaitsForTheEndIsUnwatched() {
    for (int i = 0; i < 100; i++) {
      beat(Progress.UNKNOWN);
    }
    assertThat(after(1)).isEqualTo(Finding.UNWATCHED);
    assertThat(beat(Progress.TRUE)).isEqualTo(Finding.NONE);
  }

  @Test
  void withoutALimitAnUnusualSilenceIsANote() {
    maxSilence = Duration.ZERO;
    for (int i = 0; i < 5; i++) {
      beat(Progress.TRUE);
    }
    assertThat(after(3_600)).isEqualTo(Finding.UNUSUAL);
    assertThat(watch.defersKill(reports, maxSilence)).isFalse();
    assertThat(beat(Progress.TRUE)).isEqualTo(Finding.NONE);
  }

  @Test
  void missingHeartbeatsAreAVerdictShortlyBeforeTheKill() {
    beat(Progress.TRUE);
    overdue = true;
    after(1);
    assertThat(confirm()).isEqualTo(Finding.STALLED);
    assertThat(watch.defersKill(reports, maxSilence)).isTrue();
    after(3);
    assertThat(watch.defersKill(reports, maxSilence)).isFalse();
  }

  @Test
  void aSlowStopIsNoVerdictAndDefersNoKill() {
    beat(Progress.TRUE);
    ending = true;
    overdue = true;
    assertThat(after(100)).isEqualTo(Finding.NONE);
    assertThat(watch.defersKill(reports, maxSilence)).isFalse();
  }

  @Test
  void aPauseOfTheSupervisorDoesNotCount() {
    beat(Progress.TRUE);
    nowNanos += Duration.ofHours(1).toNanos();
    after(20);
    assertThat(requests).isEmpty();
  }

  @Test
  void aResponseThatTheServerHasYetToReadIsAwaited() {
    beat(Progress.TRUE);
    heard = false;
    assertThat(after(100)).isEqualTo(Finding.NONE);
  }

  @Test
  void theReportOnALockEndsWithTheNextSign() {
    watch = new ProgressWatch(0, false);
    assertThat(after(100)).isEqualTo(Finding.NONE);
    beat(Progress.TRUE);
    assertThat(after(34)).isEqualTo(Finding.STALLED);
    assertThat(beat(Progress.TRUE)).isEqualTo(Finding.NONE);
  }

  private Finding beat(Progress progress) {
    reports = reports.withHeartbeat(Optional.of(progress), Optional.empty());
    return after(1);
  }

  private Finding confirm() {
    reports = reports.withStack("step (work.py:7)");
    return after(1);
  }

  private Finding after(int seconds) {
    for (int i = 0; i < seconds; i++) {
      nowNanos += Duration.ofSeconds(1).toNanos();
      Request next =
          watch.sample(new Sample(nowNanos, reports, maxSilence, overdue, ending, heard));
      if (next != Request.NONE) {
        requests.add(next);
      }
    }
    return watch.finding();
  }
}
