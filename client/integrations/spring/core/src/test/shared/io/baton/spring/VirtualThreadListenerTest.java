package io.baton.spring;

import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The handovers and failovers of every kind of listener container, on virtual threads. */
@Tag(Tier.SOAK)
@Tag(Area.FRAMEWORKS)
@Requires({Need.KAFKA, Need.RABBITMQ, Need.ARTEMIS})
@ExtendWith(Servers.class)
@SuppressWarnings("JUnitMethodInvoked") // It repeats other tests with virtual threads.
final class VirtualThreadListenerTest {
  static Stream<BrokerListenerContract> containers() {
    return Stream.of(
        new KafkaRecordListenerTest(),
        new KafkaBatchListenerTest(),
        new RabbitSimpleListenerTest(),
        new RabbitDirectListenerTest(),
        new JmsListenerTest());
  }

  @ParameterizedTest
  @MethodSource("containers")
  void anAnnotatedListenerStopsAfterTheMessageInHand(BrokerListenerContract container) {
    container.virtualThreads = true;
    container.anAnnotatedListenerStopsAfterTheMessageInHand();
  }

  @ParameterizedTest
  @MethodSource("containers")
  void aMessageThatFailsAfterTheLeaseIsLostGoesToTheSuccessor(BrokerListenerContract container) {
    container.virtualThreads = true;
    container.aMessageThatFailsAfterTheLeaseIsLostGoesToTheSuccessor();
  }

  @ParameterizedTest
  @MethodSource("containers")
  void aForcedHandoverInterruptsTheListenerAndKeepsItsMessage(BrokerListenerContract container) {
    container.virtualThreads = true;
    container.aForcedHandoverInterruptsTheListenerAndKeepsItsMessage();
  }
}
