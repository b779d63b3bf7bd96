/** Watches a group from a process that need not be one of its members. */
@NullMarked
package io.baton.agent.internal.watch;

import org.jspecify.annotations.NullMarked;
