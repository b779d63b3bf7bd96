package io.baton.run.os;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
final class SignalQueueTest {
  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void pollingDoesNotBlockIfNoSignalIsPending() throws IOException {
    SignalQueue queue = new SignalQueue(Signal.mask(Signal.USR1));

    assertThat(queue.poll()).isEmpty();
    queue.descriptor().close();
  }
}
