package io.baton.spring;

import io.baton.agent.Lease;

/** An application event, published after all {@link OnActive} methods. */
public record BecameActive(Lease lease) {}
