package io.baton.spring;

import io.baton.agent.Cause;

/** An application event, published after all {@link OnPassive} methods of {@code baton.group}. */
public record BecamePassive(Cause cause) {}
