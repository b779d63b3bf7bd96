/** The coordinator's side of the protocol for local mode. Pure: no I/O, clock or threads. */
@NullMarked
package io.baton.agent.internal.local;

import org.jspecify.annotations.NullMarked;
