/** Exports an agent's metrics to Micrometer. The rest of the agent does not require Micrometer. */
@NullMarked
package io.baton.agent.metrics;

import org.jspecify.annotations.NullMarked;
