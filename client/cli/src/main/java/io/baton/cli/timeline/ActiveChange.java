package io.baton.cli.timeline;

import io.baton.proto.v1.Cause;
import io.baton.proto.v1.StopKind;

/**
 * Somebody else, or nobody, became active for a slot.
 *
 * @param from empty: nobody held it before
 * @param to empty: nobody has it yet
 * @param stop how the former holder stopped
 * @param freeMillis how long nobody held it; below 0: not known
 */
record ActiveChange(
    long atMillis, int slot, String from, String to, Cause cause, StopKind stop, long freeMillis) {}
