/**
 * The library that a service embeds to take part in a group, for leader election, failover and
 * sharding. Start with {@link io.baton.agent.Agent}.
 */
@NullMarked
package io.baton.agent;

import org.jspecify.annotations.NullMarked;
