package io.baton.simulation.node;

import io.baton.coordinator.state.command.Round;
import org.jspecify.annotations.Nullable;

/** An entry of the Raft log. The round is null for the no-op entry that a new leader appends. */
record LogEntry(long term, long index, @Nullable Round round) {}
