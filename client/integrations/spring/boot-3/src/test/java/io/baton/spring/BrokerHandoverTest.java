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

/** One handover on each real broker. The soak has all cases, on both versions of Spring Boot. */
@Tag(Tier.GATE)
@Tag(Area.FRAMEWORKS)
@Requires({Need.KAFKA, Need.RABBITMQ, Need.ARTEMIS})
@ExtendWith(Servers.class)
final class BrokerHandoverTest {
  static Stream<BrokerListenerContract> containers() {
    return Stream.of(
        new KafkaRecordListenerTest(), new RabbitSimpleListenerTest(), new JmsListenerTest());
  }

  @ParameterizedTest
  @MethodSource("containers")
  void aListenerStopsAfterTheMessageInHandAndLosesNothing(BrokerListenerContract container) {
    container.assertCleanSwitchover(container.guardedListener());
  }
}
