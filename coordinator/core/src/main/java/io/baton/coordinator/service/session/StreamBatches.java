package io.baton.coordinator.service.session;

import java.util.LinkedHashSet;
import java.util.SequencedSet;

/**
 * Lets the messages that one step of the leader has for an agent travel together. No message waits
 * beyond the end of its step, and their order on each stream stays. Owned by the core thread.
 */
final class StreamBatches {
  private final SequencedSet<AgentStream> begun = new LinkedHashSet<>();
  private boolean collecting;

  /** Runs a step, and then sends its messages. A step within another one is part of that one. */
  void collect(Runnable step) {
    boolean nested = collecting;
    collecting = true;
    step.run();
    collecting = nested;
    while (!nested && !begun.isEmpty()) {
      begun.removeFirst().endBatch();
    }
  }

  void send(AgentStream stream, ToAgent message) {
    if (collecting && begun.add(stream)) {
      stream.beginBatch();
    }
    stream.send(message);
  }
}
