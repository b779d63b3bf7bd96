package io.baton.simulation.node;

import io.baton.coordinator.state.command.Round;
import org.jspecify.annotations.Nullable;

/** An entry of the Raft log: a round, a configuration, or the no-op that a new leader appends. */
record LogEntry(long term, long index, @Nullable Round round, @Nullable VoterSet voters) {}
