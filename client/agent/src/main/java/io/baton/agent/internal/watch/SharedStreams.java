package io.baton.agent.internal.watch;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The streams of one runtime that take over the watches of equal streams. Only {@link #offer} holds
 * the monitors of two streams, and only under this object's monitor. Thread-safe.
 */
final class SharedStreams {
  /** What two streams must have in common to serve each other's watches. */
  record Kind(String group, List<String> endpoints, String cluster, @Nullable WatchOwner owner) {}

  private final Map<Kind, GroupStream> byKind = new HashMap<>();
  private final Map<GroupStream, Kind> kinds = new HashMap<>();

  /**
   * Lets an equal stream take this one's watches over, and returns whether it has. If there is no
   * equal stream, this one serves later offers.
   */
  synchronized boolean offer(GroupStream stream) {
    Kind kind = stream.shareableKind();
    if (kind == null) {
      return false;
    }
    remove(stream);
    GroupStream equal = byKind.putIfAbsent(kind, stream);
    if (equal == null) {
      kinds.put(stream, kind);
    }
    return equal != null && stream.handOverTo(equal);
  }

  synchronized void remove(GroupStream stream) {
    byKind.remove(kinds.remove(stream));
  }
}
