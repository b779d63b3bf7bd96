/** The delays after which an agent joins a group again, and is a candidate again. */
@NullMarked
package io.baton.agent.internal.protocol.backoff;

import org.jspecify.annotations.NullMarked;
