package io.baton.run.unit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AdoptionWaitTest {
  @Test
  void aLongWaitShowsTheReasonOnce() throws Exception {
    assertThat(progressOf(100)).singleElement().asString().endsWith("group web does not exist");
  }

  @Test
  void aShortWaitIsSilent() throws Exception {
    assertThat(progressOf(3)).isEmpty();
  }

  private static List<String> progressOf(int pollsUntilAdopted) throws Exception {
    AdoptionWait.Service service =
        new AdoptionWait.Service() {
          private int polls;

          @Override
          public boolean hasAdopted() {
            return ++polls > pollsUntilAdopted;
          }

          @Override
          public boolean isRunning() {
            return true;
          }

          @Override
          public String lastLogLines() {
            return "group web does not exist";
          }
        };
    List<String> progress = new ArrayList<>();
    AdoptionWait.await(service, Duration.ofMinutes(1), Duration.ZERO, progress::add);
    return progress;
  }
}
