/** Keeps the cost of an input independent of the number of groups and locks. */
@NullMarked
package io.baton.agent.internal.protocol.agenda;

import org.jspecify.annotations.NullMarked;
