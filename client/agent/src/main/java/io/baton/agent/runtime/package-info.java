/** The threads and connections that the agents of one process can share. */
@NullMarked
package io.baton.agent.runtime;

import org.jspecify.annotations.NullMarked;
