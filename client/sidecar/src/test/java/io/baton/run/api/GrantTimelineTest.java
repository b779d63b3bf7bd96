package io.baton.run.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.run.api.GrantTimeline.Continue;
import io.baton.run.api.GrantTimeline.Kill;
import io.baton.run.api.GrantTimeline.Observation;
import io.baton.run.api.GrantTimeline.Send;
import io.baton.run.api.GrantTimeline.Step;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class GrantTimelineTest {
  private GrantTimeline timeline = new GrantTimeline(0, Optional.empty());
  private long nowNanos;
  private boolean lost;
  private boolean expiring;
  private boolean releaseRequested;
  private Optional<Duration> finishLimit = Optional.empty();
  private long heartbeats;
  private boolean serverIsBehind;
  private boolean defersKill;
  private boolean resumed;

  @Test
  void aHolderWithoutHeartbeatsIsKilledOnlyAfterItsVerdict() {
    timeline = new GrantTimeline(0, Optional.of(Duration.ofMillis(100)));
    defersKill = true;
    assertThat(after(100)).isEqualTo(new Continue());
    assertThat(after(100)).isEqualTo(new Continue());
    assertThat(timeline.isHeartbeatOverdue()).isTrue();
    defersKill = false;
    assertThat(after(50)).isInstanceOf(Kill.class);
  }

  @Test
  void workThatResumesAfterItsVerdictIsAskedToFinish() {
    resumed = true;
    assertThat(after(50)).isEqualTo(new Send("finish"));
    assertThat(after(50)).isEqualTo(new Continue());
  }

  @Test
  void eachEventIsSentOnce() {
    assertThat(after(50)).isEqualTo(new Continue());
    releaseRequested = true;
    assertThat(after(50)).isEqualTo(new Send("finish"));
    assertThat(after(3_600_000)).isEqualTo(new Continue());
    lost = true;
    assertThat(after(50)).isEqualTo(new Send("stop"));
    assertThat(after(50)).isEqualTo(new Continue());
  }

  @Test
  void aHolderThatIgnoresStopIsKilledAheadOfTheGuard() {
    lost = true;
    assertThat(after(50)).isEqualTo(new Send("stop"));
    expiring = true;
    assertThat(after(50)).isInstanceOf(Kill.class);
  }

  @Test
  void finishNeverFollowsStop() {
    lost = true;
    releaseRequested = true;

    assertThat(after(50)).isEqualTo(new Send("stop"));
    assertThat(after(50)).isEqualTo(new Continue());
  }

  @Test
  void theLimitForFinishingRestartsAfterAnAbortedHandover() {
    finishLimit = Optional.of(Duration.ofSeconds(2));
    releaseRequested = true;
    assertThat(after(50)).isEqualTo(new Send("finish"));
    releaseRequested = false;
    assertThat(after(5_000)).isEqualTo(new Continue());
    releaseRequested = true;
    assertThat(after(50)).isEqualTo(new Continue());

    assertThat(after(2_000)).isEqualTo(new Continue());
    assertThat(after(1)).isEqualTo(new Kill("did not release within 2s"));
  }

  @Test
  void aSilentHolderIsKilledButAPauseOfTheSupervisorIsNoSilence() {
    timeline = new GrantTimeline(0, Optional.of(Duration.ofMillis(200)));
    assertThat(after(60_000)).isEqualTo(new Continue());
    heartbeats++;
    for (int i = 0; i < 5; i++) {
      assertThat(after(50)).isEqualTo(new Continue());
    }

    assertThat(after(50)).isEqualTo(new Kill("sent no heartbeat for 200ms"));
  }

  @Test
  void silenceCountsSlowlyWhileTheServerIsBehind() {
    timeline = new GrantTimeline(0, Optional.of(Duration.ofMillis(200)));
    serverIsBehind = true;
    for (int i = 0; i < 40; i++) {
      assertThat(after(50)).isEqualTo(new Continue());
    }

    assertThat(after(50)).isInstanceOf(Kill.class);
  }

  private Step after(long millis) {
    nowNanos += Duration.ofMillis(millis).toNanos();
    return timeline.next(
        new Observation(
            nowNanos,
            lost,
            expiring,
            releaseRequested,
            finishLimit,
            heartbeats,
            serverIsBehind ? 0 : nowNanos,
            defersKill,
            resumed));
  }
}
