package io.baton.agent.internal.transport;

import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.MessageBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Packs an agent's messages into batches, and keeps their order. Not thread-safe. */
public final class MessageBatcher {
  /** The most that a coordinator accepts. */
  private static final int MAX_MESSAGES = 250;

  /** Far below the size of a message that a coordinator accepts. A larger one travels alone. */
  private static final int MAX_BYTES = 32 * 1024;

  private final Consumer<AgentMessage> out;
  private final List<AgentMessage> unsent = new ArrayList<>();
  private int unsentBytes;

  public MessageBatcher(Consumer<AgentMessage> out) {
    this.out = out;
  }

  /** Adds a message, which is passed on at the next {@link #flush} at the latest. */
  public void add(AgentMessage message) {
    if (unsent.size() == MAX_MESSAGES || unsentBytes + message.getSerializedSize() > MAX_BYTES) {
      flush();
    }
    unsent.add(message);
    unsentBytes += message.getSerializedSize();
  }

  public void flush() {
    if (!unsent.isEmpty()) {
      AgentMessage wire = unsent.size() == 1 ? unsent.getFirst() : pack();
      unsent.clear();
      unsentBytes = 0;
      out.accept(wire);
    }
  }

  private AgentMessage pack() {
    MessageBatch.Builder batch = MessageBatch.newBuilder();
    unsent.forEach(each -> batch.addMessages(each.toByteString()));
    return AgentMessage.newBuilder().setBatch(batch).build();
  }
}
