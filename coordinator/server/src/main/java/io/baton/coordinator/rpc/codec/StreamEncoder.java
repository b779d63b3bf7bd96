package io.baton.coordinator.rpc.codec;

import io.baton.coordinator.service.session.ToAgent;
import io.baton.proto.v1.CoordinatorMessage;
import io.baton.proto.v1.MessageBatch;
import io.baton.proto.v1.Open;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the messages of one session stream. As far as the agent accepts that, it leaves out what
 * the stream has already carried, and packs messages into batches. Not thread-safe.
 */
public final class StreamEncoder {
  /**
   * A batch is sent once it has this size, which is about 250 assignments. The agent then works on
   * it while the leader builds the next one.
   */
  static final int BATCH_BYTES = 16 * 1024;

  private final CoordinatorMessageCodec codec;
  private final Consumer<CoordinatorMessage> out;
  private final Map<String, List<ToAgent.Active>> sentViews = new HashMap<>();
  private final List<CoordinatorMessage> unsent = new ArrayList<>();
  private Open agent = Open.getDefaultInstance();
  private @Nullable List<ToAgent.Coverage> sentCoverage;
  private int unsentBytes;
  private boolean batching;

  public StreamEncoder(CoordinatorMessageCodec codec, Consumer<CoordinatorMessage> out) {
    this.codec = codec;
    this.out = out;
  }

  /** Records what the agent accepts. */
  public void onOpen(Open open) {
    agent = open;
  }

  /** Encodes a message, and passes it on unless it waits for the end of a batch. */
  public void send(ToAgent message) {
    CoordinatorMessage wire = encode(message);
    unsent.add(wire);
    unsentBytes += wire.getSerializedSize();
    if (!batching || unsentBytes >= BATCH_BYTES) {
      flush();
    }
  }

  public void beginBatch() {
    batching = agent.getAcceptsBatches();
  }

  public void endBatch() {
    batching = false;
    flush();
  }

  public boolean hasUnsent() {
    return !unsent.isEmpty();
  }

  /** Encodes a complete view, which the caller may send later, or replace by a newer one. */
  public CoordinatorMessage encodeForLater(ToAgent.GroupView view) {
    sentViews.remove(view.group());
    return codec.encode(view);
  }

  private void flush() {
    if (hasUnsent()) {
      CoordinatorMessage wire = unsent.size() == 1 ? unsent.getFirst() : pack();
      unsent.clear();
      unsentBytes = 0;
      out.accept(wire);
    }
  }

  private CoordinatorMessage pack() {
    MessageBatch.Builder batch = MessageBatch.newBuilder();
    unsent.forEach(each -> batch.addMessages(each.toByteString()));
    return CoordinatorMessage.newBuilder().setBatch(batch).build();
  }

  private CoordinatorMessage encode(ToAgent message) {
    if (message instanceof ToAgent.Assignment assignment && assignment.endedCause() != null) {
      sentViews.remove(assignment.group());
    } else if (message instanceof ToAgent.GroupView view && agent.getAcceptsViewChanges()) {
      List<ToAgent.Active> base = sentViews.put(view.group(), view.active());
      if (base != null) {
        return codec.encodeChanges(view, base);
      }
    } else if (message instanceof ToAgent.Ack ack && agent.getAcceptsSameCoverage()) {
      boolean same = ack.covered().equals(sentCoverage); // at once, if it is the same object
      sentCoverage = ack.covered();
      if (same) {
        return codec.encodeWithSameCoverage(ack);
      }
    }
    return codec.encode(message);
  }
}
