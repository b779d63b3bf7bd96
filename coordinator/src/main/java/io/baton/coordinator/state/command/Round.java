package io.baton.coordinator.state.command;

import io.baton.coordinator.state.spec.FeatureLevel;
import java.util.List;

/**
 * One log entry: every renewal and every command that waited for it (rule 1). Renewals are applied
 * first, then the commands in order.
 *
 * @param atMillis the proposer's wall clock, for people
 * @param level the cluster's feature level when it was proposed
 */
public record Round(
    RoundId id, long atMillis, List<Renewal> renewals, List<CommandRequest> requests, int level) {
  public Round {
    renewals = List.copyOf(renewals);
    requests = List.copyOf(requests);
  }

  /** A round of the first level. */
  public Round(RoundId id, long atMillis, List<Renewal> renewals, List<CommandRequest> requests) {
    this(id, atMillis, renewals, requests, FeatureLevel.FIRST);
  }
}
