package io.baton.operator;

import java.util.OptionalLong;

/**
 * A promotion that discarded a part of the last primary's log.
 *
 * @param member the id of the promoted member
 * @param epoch the epoch of its lease
 * @param amount the least amount that was discarded, in the unit of the service's offsets, or empty
 *     if it is unknown
 */
public record DiscardedLog(String group, String member, long epoch, OptionalLong amount) {}
