package io.baton.run.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

final class FaultHandlerTest {
  @Test
  void theFramesAreThoseOfTheWorksThread() {
    String dump =
        """
        Thread 0x00007f01 (most recent call first):
          File "/usr/lib/python3.11/re/__init__.py", line 166 in match
          File "/srv/work.py", line 7 in step

        Current thread 0x00007f012 (most recent call first):
          File "/srv/work.py", line 20 in <module>
        """;

    assertThat(FaultHandler.parse("61:5:7f01").framesIn(dump))
        .isEqualTo("match (__init__.py:166), step (work.py:7)");
    assertThat(FaultHandler.parse("61:5:7f0").framesIn(dump)).isEmpty();
  }

  @Test
  void onlyARealTimeSignalIsAccepted() {
    assertThatIllegalArgumentException().isThrownBy(() -> FaultHandler.parse("9:5:7f01"));
  }
}
