/** Gets ticks, callbacks and interrupts onto a thread, even if the pools cannot start one. */
@NullMarked
package io.baton.agent.internal.dispatch;

import org.jspecify.annotations.NullMarked;
