package io.baton.simulation.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.simulation.Feature;
import io.baton.simulation.Scenario;
import io.baton.simulation.Simulation;
import io.baton.simulation.single.SingleFaults;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies how fault schedules are generated, formatted, parsed and validated. */
final class FaultScheduleTest {
  @Property(seed = "3", tries = 200)
  void formattedScheduleParsesToAnEqualSchedule(@ForAll("schedules") FaultSchedule schedule) {
    assertThat(FaultSchedule.parse(schedule.toString())).isEqualTo(schedule);
  }

  @Provide
  Arbitrary<FaultSchedule> schedules() {
    return Schedules.of(Scenario.STORMY, 40, 600_000);
  }

  @Test
  void parsesTimesTargetsAndAmounts() {
    FaultSchedule schedule =
        FaultSchedule.parse(
            "12.5s crash n1 for 3s; 14s switchover; 15s ttl to 1s; 16s depose times 4");

    assertThat(schedule.faults())
        .containsExactly(
            new FaultSchedule.TimedFault(12_500, new Fault(Fault.Kind.CRASH, "n1", 3_000)),
            new FaultSchedule.TimedFault(14_000, new Fault(Fault.Kind.SWITCHOVER, "", 0)),
            new FaultSchedule.TimedFault(15_000, new Fault(Fault.Kind.TTL, "", 1_000)),
            new FaultSchedule.TimedFault(16_000, new Fault(Fault.Kind.DEPOSE, "", 4)));
    assertThat(schedule.endMillis()).isEqualTo(26_000);
  }

  @Test
  void parseErrorsNameTheInvalidInput() {
    assertThatThrownBy(() -> FaultSchedule.parse("12.5s smash n1 for 3s"))
        .hasMessageContaining("unknown fault: smash");
    assertThatThrownBy(() -> FaultSchedule.parse("12.5 crash n1 for 3s"))
        .hasMessageContaining("12.5s: 12.5");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "crash",
        "12s",
        "14s switchover;",
        "12s crash n1",
        "12s crash for 3s",
        "12s crash n1 since 3s",
        "12s crash n1 n2 for 3s",
        "12s crash n1 for 0s",
        "12s crash n1 for -3s",
        "12s crash n1 for 3",
        "12s crash n1 for 3e3s",
        "12s crash n1 for 0.0001s",
        "-12s switchover",
        "12s switchover n1 whatever",
        "12s depose times 0",
        "12s depose times many",
        "12s ttl to 0.5s",
        "12s ttl to 60s"
      })
  void malformedFaultIsRejected(String text) {
    assertThatThrownBy(() -> FaultSchedule.parse(text))
        .isExactlyInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void emptyScheduleIsWrittenAsNothing() {
    assertThat(new FaultSchedule(List.of())).hasToString("nothing");
    assertThat(FaultSchedule.parse("nothing").faults()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "12s crash n4 for 3s",
        "12s crash group for 3s",
        "12s power-off m1 for 3s",
        "12s reset n1",
        "12s cut n1-m1 for 3s",
        "12s cut n1 for 3s",
        "12s unplug n1-n2 for 3s",
        "12s unplug m1-m2 for 3s"
      })
  void faultWithAnInvalidTargetIsRejected(String text) {
    FaultSchedule schedule = FaultSchedule.parse(text);

    assertThatThrownBy(() -> schedule.validate(Scenario.STANDARD))
        .hasMessageContaining("invalid target for ");
  }

  @Test
  void faultThatTheScenarioDoesNotSupportIsRejected() {
    FaultSchedule schedule = FaultSchedule.parse("12s switchover; 14s cut n1>n3 for 2s");

    assertThat(schedule.validate(Scenario.STANDARD)).isSameAs(schedule);
    assertThatThrownBy(() -> schedule.validate(Scenario.AGENTS_WELL))
        .hasMessageContaining("does not support the fault switchover");
  }

  @Property(seed = "4", tries = 100)
  void generatedSchedulesAreValidForTheirScenario(@ForAll("schedules") FaultSchedule schedule) {
    assertThat(schedule.validate(Scenario.STORMY)).isSameAs(schedule);
  }

  @Test
  void theStandardScenarioHasAFaultEveryTenSeconds() {
    long faults = 0;
    Set<Fault.Kind> kinds = new HashSet<>();
    for (long seed = 1; seed <= 500; seed++) {
      FaultSchedule generated =
          FaultSchedule.generate(Scenario.STANDARD, seed, Simulation.RUN_MILLIS);
      faults += generated.faults().size();
      generated.faults().forEach(each -> kinds.add(each.fault().kind()));
    }

    assertThat(500.0 * Simulation.RUN_MILLIS / faults).isBetween(9_500.0, 10_500.0);
    assertThat(kinds).containsExactlyInAnyOrderElementsOf(Set.copyOf(FaultMix.ALL.kinds()));
  }

  @Test
  void everyKindOfFaultBelongsToAFeatureOrToAScenario() {
    List<Fault.Kind> kinds =
        new ArrayList<>(FaultMix.ALL.with(EnumSet.allOf(Feature.class)).kinds());
    kinds.addAll(Scenario.SITE_LOSS.mix().kinds());
    kinds.addAll(Scenario.LONE.mix().kinds());
    SingleFaults.ALL.forEach(
        single -> single.fault().faults().forEach(each -> kinds.add(each.fault().kind())));

    assertThat(kinds).contains(Fault.Kind.values());
  }

  @Test
  void nearbySeedsShareNoSequenceOfFaults() {
    int length = 6;
    Set<List<Fault>> sequences = new HashSet<>();
    for (long seed = 1; seed <= 30; seed++) {
      List<Fault> faults =
          FaultSchedule.generate(Scenario.EVERY_MODE, seed, 600_000).faults().stream()
              .map(FaultSchedule.TimedFault::fault)
              .toList();
      for (int i = length; i <= faults.size(); i++) {
        assertThat(sequences.add(faults.subList(i - length, i))).as("seed " + seed).isTrue();
      }
    }
  }
}
