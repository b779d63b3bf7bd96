package io.baton.run.unit;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.run.unit.UnitWatch.Condition;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UnitWatchTest {
  private final UnitWatch watch = new UnitWatch(Set.of("web"));
  private Duration now = Duration.ZERO;

  /**
   * Each unit is its name, its state and further properties, separated by spaces. An underscore is
   * a space within a value.
   */
  private Condition sample(String... units) {
    String output =
        Stream.of(units)
            .map(unit -> "Id=" + unit.replaceFirst(" ", " ActiveState=").replace(' ', '\n'))
            .collect(Collectors.joining("\n\n"));
    var limits = new UnitTransitions.Limits(Duration.ofSeconds(30), Duration.ofSeconds(10));
    return watch
        .next(UnitProperties.parse(output.replace('_', ' ')), now.toNanos(), limits)
        .condition();
  }

  private Condition sampleAt(long seconds, String... units) {
    now = Duration.ofSeconds(seconds);
    return sample(units);
  }

  @ParameterizedTest
  @CsvSource({
    "deactivating TimeoutStopUSec=infinity TimeoutStartUSec=1h, 10",
    "deactivating TimeoutStopUSec=1min_30s, 100",
    "deactivating TriggeredBy=socket, 10",
    "activating TimeoutStartUSec=infinity, 30",
    "activating TimeoutStartUSec=1h_1.500000s, 3631",
    "activating SubState=auto-restart RestartUSec=2min RestartMaxDelayUSec=infinity, 150",
    "reloading TimeoutStartUSec=infinity, 30",
    "inactive Job=7, 30"
  })
  void aTransitionMayTakeItsOwnTimeoutAndTheGroupsDeadline(String state, long seconds) {
    String[] units = {"web " + state, "socket active"};
    assertThat(sampleAt(0, units)).isLessThanOrEqualTo(Condition.CHANGING);
    assertThat(sampleAt(seconds, units)).isLessThanOrEqualTo(Condition.CHANGING);
    assertThat(sampleAt(seconds + 1, units)).isEqualTo(Condition.STUCK);
  }

  @Test
  void eachCommandHasItsOwnTimeAndAUnitMayWaitForAnother() {
    for (int i = 0; i < 3; i++) {
      assertThat(sampleAt(i * 30L, "web inactive Job=7", "part activating ControlPID=" + i))
          .isEqualTo(Condition.CHANGING);
    }
  }

  @Test
  void aTimersJobMayRunForAnyTime() {
    String[] units = {"web active", "job activating Type=oneshot TriggeredBy=web"};
    assertThat(sampleAt(0, units)).isEqualTo(Condition.RUNNING);
    assertThat(sampleAt(86_400, units)).isEqualTo(Condition.RUNNING);
  }

  @Test
  void aRestartOrReloadByTheAdministratorIsNoFailure() {
    assertThat(sample("web active")).isEqualTo(Condition.RUNNING);
    assertThat(sample("web reloading")).isEqualTo(Condition.CHANGING);
    assertThat(sample("web deactivating Job=7")).isEqualTo(Condition.CHANGING);
    assertThat(sample("web failed Job=7")).isEqualTo(Condition.CHANGING);
    assertThat(sample("web inactive")).isEqualTo(Condition.CHANGING);
    assertThat(sample("web active")).isEqualTo(Condition.RUNNING);
  }

  @Test
  void aUnitThatStaysInactiveWasStopped() {
    assertThat(sample("web active", "part active")).isEqualTo(Condition.RUNNING);
    assertThat(sample("web active", "part inactive")).isEqualTo(Condition.CHANGING);
    assertThat(sample("web active", "part inactive")).isEqualTo(Condition.STOPPED);
  }

  @Test
  void aNamedUnitWhoseStartWasSkippedIsReportedAtOnce() {
    assertThat(sample("web inactive")).isEqualTo(Condition.STOPPED);
  }

  @Test
  void aPartThatNeverRanMattersOnlyIfItFails() {
    assertThat(sample("web active", "part inactive")).isEqualTo(Condition.RUNNING);
    assertThat(sample("web active", "part inactive")).isEqualTo(Condition.RUNNING);
    assertThat(sample("web activating", "part failed")).isEqualTo(Condition.FAILED);
  }

  @Test
  void aServiceMayEndOrFailWhileItsTriggerIsActive() {
    assertThat(sample("web inactive TriggeredBy=t", "t active")).isEqualTo(Condition.RUNNING);
    assertThat(sample("web failed TriggeredBy=t", "t active")).isEqualTo(Condition.RUNNING);
    assertThat(sample("web failed TriggeredBy=t", "t inactive")).isEqualTo(Condition.FAILED);
  }

  @Test
  void aRestartBySystemdCountsOnce() {
    assertThat(sample("web active NRestarts=2")).isEqualTo(Condition.RUNNING);
    assertThat(sample("web activating NRestarts=3")).isEqualTo(Condition.RESTARTED);
    assertThat(sample("web active NRestarts=3")).isEqualTo(Condition.RUNNING);
  }
}
