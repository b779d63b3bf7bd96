/** The arithmetic of deadlines and margins, in agent time. */
@NullMarked
package io.baton.agent.internal.protocol.time;

import org.jspecify.annotations.NullMarked;
