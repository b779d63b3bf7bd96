package io.baton.coordinator.rpc.codec;

import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.proto.v1.Event;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Events as the wire has them, each encoded once for all watches that tell it. Those that are many
 * tell the same few at the same time. Owned by the core thread.
 */
public final class EncodedEventCache {
  private static final int KEPT = 256;

  /** By revision. */
  private final Map<Long, Event> newest =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, Event> eldest) {
          return size() > KEPT;
        }
      };

  public Event of(HistoryEvent event) {
    return newest.computeIfAbsent(event.revision(), revision -> EventCodec.encode(event));
  }
}
