package io.baton.run.os;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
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

  @Test
  @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aWaitEndsOnceTheStopDescriptorIsReadable() throws IOException {
    SignalQueue queue = new SignalQueue(Signal.mask(Signal.USR1));
    Descriptor.Pair stop = Descriptor.socketPair();
    stop.far().shutdownOutput();

    assertThat(queue.take(stop.near())).isEmpty();
    List.of(queue.descriptor(), stop.near(), stop.far()).forEach(Descriptor::close);
  }
}
