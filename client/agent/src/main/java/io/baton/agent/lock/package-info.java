/** Locks by name, made when they are first asked for and gone when nobody asks any more. */
@NullMarked
package io.baton.agent.lock;

import org.jspecify.annotations.NullMarked;
