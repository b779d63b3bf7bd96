package io.baton.agent.internal.transport;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.proto.v1.CoordinatorMessage;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Decodes the messages of one session stream. It unpacks batches, and restores what the leader has
 * left out because the stream had already carried it. Not thread-safe.
 */
public final class StreamDecoder {
  private final HolderViews views = new HolderViews();
  private List<InboundMessage.Coverage> covered = List.of();

  /**
   * Returns the messages in their order, without those whose type this version does not know.
   *
   * @throws UncheckedIOException if a batch is malformed
   */
  public List<InboundMessage> decode(CoordinatorMessage wire) {
    List<InboundMessage> messages = new ArrayList<>();
    if (wire.hasBatch()) {
      wire.getBatch().getMessagesList().forEach(each -> decode(parse(each), messages));
    } else {
      decode(wire, messages);
    }
    return messages;
  }

  private void decode(CoordinatorMessage wire, List<InboundMessage> messages) {
    InboundMessage message = views.decode(wire);
    if (message instanceof InboundMessage.Ack ack) {
      covered = wire.getAck().getSameCoverage() ? covered : ack.covered();
      messages.add(
          new InboundMessage.Ack(
              ack.session(), ack.revision(), ack.number(), covered, ack.ticket()));
    } else if (message != null) {
      messages.add(message);
    }
  }

  private static CoordinatorMessage parse(ByteString bytes) {
    try {
      return CoordinatorMessage.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new UncheckedIOException("cannot parse a message in a batch of the coordinator", e);
    }
  }
}
