package io.baton.coordinator.state.model;

/**
 * A member that was considered for a grant, with the rule that chose or excluded it.
 *
 * @param position the member's replication position at the time, or 0 if it reported none
 */
public record Candidate(String member, FailoverRule rule, long position) {}
