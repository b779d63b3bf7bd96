/** Carries the session stream and leader notifications between agent and coordinators. */
@NullMarked
package io.baton.agent.internal.transport;

import org.jspecify.annotations.NullMarked;
