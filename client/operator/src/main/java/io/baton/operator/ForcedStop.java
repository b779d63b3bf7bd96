package io.baton.operator;

/**
 * A holder that did not stop cleanly during a handover: its work was interrupted or killed, or its
 * lease ended before it reported that it had stopped.
 *
 * @param epoch the epoch of the lease that ended
 * @param reason a human-readable explanation; never empty
 */
public record ForcedStop(String group, int slot, String member, long epoch, String reason) {}
