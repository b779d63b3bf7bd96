package io.baton.coordinator.condition;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.health.ClockReading;
import io.baton.health.problem.ProblemFacts;
import io.baton.health.problem.Problems;
import io.baton.proto.v1.GetStatusResponse;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerClockTest {
  private static final long MILLI = 1_000_000;

  @ParameterizedTest
  @CsvSource({
    // By how many milliseconds the peer's clocks are ahead at polls that are 16 s apart.
    "'0 0 0',             2, false, ''",
    "'3000 3000 3000',    2, false, clock-offset",
    "'3000 3000 3000 0',  2, false, ''",
    "'0 160 320',         2, false, clock-rate",
    // A machine was paused once, responds slowly, or has restarted.
    "'0 0 -5000',         2, false, ''",
    "'0 900 1800',     1900, false, ''",
    "'0 160 320',         2, true,  ''",
  })
  void onlyALastingDeviationIsAProblem(
      String ahead, long roundTripMillis, boolean restarts, String expected) {
    PeerClock clock = new PeerClock();
    long sent = 0;
    for (String millis : ahead.split(" ", -1)) {
      sent += 16_000;
      long remote = sent + Long.parseLong(millis);
      clock.add(
          restarts ? sent : 1,
          new ClockReading(
              sent * MILLI, (sent + roundTripMillis) * MILLI, sent, remote, remote * MILLI));
    }
    GetStatusResponse.Builder status = GetStatusResponse.newBuilder().setAnsweredBy("n1");
    clock.deviation().ifPresent(status.addConditionsBuilder().setCoordinatorId("n2")::setClocks);

    assertThat(
            Problems.of(ProblemFacts.of(status.build(), List.of())).all().stream()
                .map(each -> each.code().id())
                .collect(Collectors.joining(" ")))
        .isEqualTo(expected);
  }
}
