package io.baton.coordinator.state.command;

import io.baton.coordinator.state.lock.ClaimRef;
import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.HistoryEvent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The result of applying a round.
 *
 * @param renewals one result for each renewal of the round, in order
 * @param outcomes one outcome for each request of the round, in order
 * @param events the events of the history
 * @param allEvents {@code events} and, in the order of application, the changes to sessions and
 *     members that exist for one command. Those have no revision of their own, and must not leave
 *     the coordinator
 * @param lasting the subset of {@code events} that belongs to the retained history
 * @param touched the new value of each changed entity, or empty if the entity was removed. A new
 *     renewal number does not count as a change
 * @param orders the memberships that ended or whose assignments changed
 * @param views the groups whose active members changed
 * @param claims the lock claims that were granted or ended without a request from their agents
 * @param settled the groups whose grants and moves were evaluated again
 */
public record RoundResult(
    Round round,
    List<RenewalResult> renewals,
    List<Outcome> outcomes,
    List<HistoryEvent> events,
    List<HistoryEvent> allEvents,
    List<HistoryEvent> lasting,
    Map<Entity.Key, Optional<Entity>> touched,
    Set<MembershipRef> orders,
    Set<String> views,
    List<ClaimRef> claims,
    Set<String> settled) {}
