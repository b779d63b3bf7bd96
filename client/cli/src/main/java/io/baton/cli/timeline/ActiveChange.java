package io.baton.cli.timeline;

import io.baton.proto.v1.Cause;
import io.baton.proto.v1.StopKind;

/**
 * A change of a slot's holder.
 *
 * @param from the previous holder, or an empty string if there was none
 * @param to the new holder, or an empty string if the slot is still free
 * @param stop how the previous holder stopped
 * @param freeMillis how long the slot was free, or a negative value if unknown
 */
record ActiveChange(
    long atMillis, int slot, String from, String to, Cause cause, StopKind stop, long freeMillis) {}
