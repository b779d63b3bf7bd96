/** Watches the threads that run under a grant, and finds those that are stuck or have stalled. */
@NullMarked
package io.baton.agent.internal.stuck;

import org.jspecify.annotations.NullMarked;
