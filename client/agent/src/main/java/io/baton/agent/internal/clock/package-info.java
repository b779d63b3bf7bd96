/** The agent's monotonic clock, which also counts the time that the machine was suspended. */
@NullMarked
package io.baton.agent.internal.clock;

import org.jspecify.annotations.NullMarked;
