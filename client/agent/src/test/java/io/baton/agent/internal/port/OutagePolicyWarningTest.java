package io.baton.agent.internal.port;

import static io.baton.agent.internal.protocol.agreement.CoordinatorLossPolicy.HOLD_IF_PEERS_AGREE;
import static io.baton.agent.internal.protocol.agreement.CoordinatorLossPolicy.STOP;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class OutagePolicyWarningTest {
  @Test
  void aGroupWithoutThePolicyIsReportedOnceEachTimeThatItLosesIt() {
    List<String> log = new ArrayList<>();
    OutagePolicyWarning warning = new OutagePolicyWarning(log::add);

    Stream.of(STOP, STOP, HOLD_IF_PEERS_AGREE, STOP).forEach(each -> warning.update("db", each));

    assertThat(log).hasSize(2).allMatch(line -> line.contains("baton group set db --on-"));
  }
}
