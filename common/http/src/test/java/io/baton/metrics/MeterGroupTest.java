package io.baton.metrics;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MeterGroupTest {
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final MeterGroup meters = new MeterGroup(registry);

  @Test
  void registersMetersUnderMicrometerNames() {
    meters.child("group", "g").gauge("baton_lease_left_seconds", "Left.", () -> 2, "slot", "0");
    meters.counter("baton_rounds_total", "Rounds.", () -> 7);

    var gauge = registry.get("baton.lease.left").tags("group", "g", "slot", "0").gauge();
    assertThat(gauge.getId().getBaseUnit()).isEqualTo("seconds");
    assertThat(gauge.value()).isEqualTo(2);
    assertThat(registry.get("baton.rounds").functionCounter().count()).isEqualTo(7);
  }

  @Test
  void removingAGroupRemovesItsChildrenButKeepsHistograms() {
    meters.child("group", "g").flag("baton_part", "Part.", () -> true);
    meters.counter("baton_own_total", "Own.", () -> 1);
    meters.histogram(
        "baton_shared_seconds", "Shared.", HistogramBuckets.QUICK, new DurationRecorder(1));

    meters.remove();

    assertThat(registry.getMeters())
        .extracting(Meter::getId)
        .extracting(Meter.Id::getName)
        .isNotEmpty()
        .allMatch(name -> name.startsWith("baton.shared"));
  }

  @Test
  void aHistogramStartsWithTheMostRecentDurationsAndReceivesAllLaterOnes() {
    DurationRecorder times = new DurationRecorder(2);
    List.of(1_000L, 20L, 300L).forEach(times::record);

    meters.histogram("baton_sync_seconds", "Syncs.", HistogramBuckets.QUICK, times);
    times.record(4);

    Timer timer = registry.get("baton.sync").timer();
    assertThat(timer.count()).isEqualTo(3);
    assertThat(timer.totalTime(NANOSECONDS)).isEqualTo(324);
  }

  @Test
  void aFailingHistogramIsIsolatedAndNegativeDurationsBecomeZero() {
    DurationRecorder times = new DurationRecorder(1);
    List<Long> recorded = new ArrayList<>();
    times.attach(nanos -> {
      throw new NoSuchMethodError("incompatible Micrometer version");
    });
    times.attach(recorded::add);

    times.record(-5);

    assertThat(recorded).containsExactly(0L);
  }
}
