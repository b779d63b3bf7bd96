package io.baton.spring;

import io.baton.agent.Lease;

/**
 * An application event that is published after all {@link OnActive} methods of {@code baton.group}
 * have been called.
 */
public record BecameActive(Lease lease) {}
