/** The parts of the protocol's messages that describe replicated data. */
@NullMarked
package io.baton.agent.internal.protocol.replica;

import org.jspecify.annotations.NullMarked;
