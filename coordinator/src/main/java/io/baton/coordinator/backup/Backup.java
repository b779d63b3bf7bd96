package io.baton.coordinator.backup;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.model.HistoryEvent;
import java.util.List;

/**
 * What a backup file holds.
 *
 * @param atMillis the last moment of which it knows, for people
 * @param history the events that last, ascending
 * @param checksum of the file, in hex
 */
public record Backup(
    String clusterName,
    long atMillis,
    ClusterState state,
    List<HistoryEvent> history,
    String checksum) {}
