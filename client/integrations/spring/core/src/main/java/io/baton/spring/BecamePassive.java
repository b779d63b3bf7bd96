package io.baton.spring;

import io.baton.agent.Cause;

/**
 * An application event that is published after all {@link OnPassive} methods of {@code baton.group}
 * have been called.
 */
public record BecamePassive(Cause cause) {}
