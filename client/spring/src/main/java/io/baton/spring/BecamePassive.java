package io.baton.spring;

import io.baton.agent.Cause;

/** An application event, published after all {@link OnPassive} methods. */
public record BecamePassive(Cause cause) {}
