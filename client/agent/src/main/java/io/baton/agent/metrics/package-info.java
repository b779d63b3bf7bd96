/** An agent's meters for a service that has Micrometer. Nothing else of the agent needs that. */
@NullMarked
package io.baton.agent.metrics;

import org.jspecify.annotations.NullMarked;
