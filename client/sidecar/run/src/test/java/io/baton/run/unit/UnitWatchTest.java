package io.baton.run.unit;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.run.unit.UnitWatch.Condition;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class UnitWatchTest {
  private final UnitWatch watch = new UnitWatch(Set.of("web"));

  /** Each unit is its name, its state and further properties, separated by spaces. */
  private Condition sample(String... units) {
    String output =
        Stream.of(units)
            .map(unit -> "Id=" + unit.replaceFirst(" ", " ActiveState=").replace(' ', '\n'))
            .collect(Collectors.joining("\n\n"));
    return watch.next(UnitProperties.parse(output)).condition();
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
