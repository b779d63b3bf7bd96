/** The blocking lock API on top of the protocol core. */
@NullMarked
package io.baton.agent.internal.lock;

import org.jspecify.annotations.NullMarked;
