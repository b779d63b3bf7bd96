package io.baton.agent.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.Report;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MessageBatcherTest {
  private final List<AgentMessage> sent = new ArrayList<>();
  private final MessageBatcher batcher = new MessageBatcher(sent::add);

  private static AgentMessage report(String group) {
    return AgentMessage.newBuilder().setReport(Report.newBuilder().setGroup(group)).build();
  }

  @Test
  void aBatchHasNoMoreMessagesThanACoordinatorAccepts() {
    for (int i = 0; i < 600; i++) {
      batcher.add(report("g" + i));
    }
    batcher.flush();

    assertThat(sent).map(each -> each.getBatch().getMessagesCount()).containsExactly(250, 250, 100);
    assertThat(sent.get(1).getBatch().getMessages(0)).isEqualTo(report("g250").toByteString());
  }

  @Test
  void aLargeMessageTravelsAloneAndInItsTurn() {
    List<AgentMessage> messages = List.of(report("a"), report("b".repeat(200_000)), report("c"));

    messages.forEach(batcher::add);
    batcher.flush();

    assertThat(sent).isEqualTo(messages);
  }
}
