package io.baton.agent.internal.watch;

import io.baton.agent.watch.GroupSnapshot;
import java.util.Map;
import java.util.Set;

/**
 * A complete view of a group, and where it may differ from the previous one.
 *
 * @param joinRevisions the revision at which each member of the snapshot joined
 */
public record AssembledView(
    GroupSnapshot snapshot,
    Map<String, Long> joinRevisions,
    Set<String> touchedMembers,
    Set<Integer> touchedSlots) {}
