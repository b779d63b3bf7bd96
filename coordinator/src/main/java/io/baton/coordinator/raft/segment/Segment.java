package io.baton.coordinator.raft.segment;

import io.baton.coordinator.service.SnapshotStore.Position;
import java.nio.file.Path;

/**
 * A valid log file.
 *
 * @param lastIndex one less than the first index if the file has no entries
 * @param term the term of all its entries, because Ratis begins a new file for each term
 * @param beginsWithVoters whether the first entry lists the voters
 */
public record Segment(
    Path file, long firstIndex, long lastIndex, long term, boolean beginsWithVoters) {
  boolean isEmpty() {
    return lastIndex < firstIndex;
  }

  boolean contains(Position position) {
    return term == position.term()
        && firstIndex <= position.index()
        && position.index() <= lastIndex;
  }
}
