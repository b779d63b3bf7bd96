/** Judges a group's mode against the mode that a member declares. */
@NullMarked
package io.baton.agent.internal.protocol.mode;

import org.jspecify.annotations.NullMarked;
