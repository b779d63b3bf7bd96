package io.baton.coordinator.state.command;

import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.HistoryEvent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a round changed.
 *
 * @param renewals one a renewal of the round, in its order
 * @param outcomes one a request of the round, in its order
 * @param lasting those of the events that outlive the newest ones
 * @param touched new values by key; empty: the entity is gone. Renewal numbers don't count as a
 *     change
 * @param orders memberships whose orders changed, or that ended
 * @param views groups whose active members changed
 * @param claims that were granted or ended without a word of their agents
 */
public record RoundResult(
    Round round,
    List<RenewalResult> renewals,
    List<Outcome> outcomes,
    List<HistoryEvent> events,
    List<HistoryEvent> lasting,
    Map<Entity.Key, Optional<Entity>> touched,
    Set<MembershipRef> orders,
    Set<String> views,
    List<ClaimRef> claims) {}
