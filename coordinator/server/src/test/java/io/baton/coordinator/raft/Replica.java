package io.baton.coordinator.raft;

import io.baton.coordinator.codec.StateHash;
import io.baton.coordinator.service.port.LogListener;
import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.StateMachine;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.command.RoundId;
import io.baton.coordinator.state.command.RoundResult;
import io.baton.coordinator.storage.RocksStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A minimal log listener that applies each round and records its outcomes. Owned by the core
 * thread.
 */
public final class Replica implements LogListener {
  private final RocksStore store;
  public final Map<RoundId, List<Outcome>> outcomes = new HashMap<>();
  public final List<RoundId> failed = new ArrayList<>();
  public ClusterState state;
  public long readyTerm;
  public long appliedIndex;
  public int stateReplacements;
  String leader = "";

  public Replica(RocksStore store) {
    this.store = store;
    this.state = store.reload();
  }

  @Override
  public void applied(long term, long index, Round round) {
    advance(index);
    RoundResult result = StateMachine.apply(state, round);
    store.write(
        term,
        index,
        result.touched(),
        result.events(),
        result.lasting(),
        state.cluster().compactedRevision());
    outcomes.put(round.id(), result.outcomes());
  }

  @Override
  public void appliedInternalEntry(long term, long index) {
    advance(index);
    store.markApplied(term, index);
  }

  private void advance(long index) {
    if (appliedIndex != 0 && index != appliedIndex + 1) {
      throw new IllegalStateException(
          "applied index " + index + " does not directly follow " + appliedIndex);
    }
    appliedIndex = index;
  }

  @Override
  public void proposalFailed(RoundId round) {
    failed.add(round);
  }

  @Override
  public void ready(long term) {
    readyTerm = term;
  }

  @Override
  public void notLeader() {
    readyTerm = 0;
  }

  @Override
  public void leaderChanged(long term, String leaderId) {
    leader = leaderId;
  }

  @Override
  public void stateReplaced(ClusterState newState, long index) {
    state = newState;
    appliedIndex = index;
    stateReplacements++;
  }

  String hash() {
    return StateHash.of(state.entities());
  }
}
