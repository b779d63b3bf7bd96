package io.baton.spring;

import io.baton.agent.Lease;

/** An application event, published after all {@link OnActive} methods of {@code baton.group}. */
public record BecameActive(Lease lease) {}
