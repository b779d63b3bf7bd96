/** The requests and responses about jobs, which travel with those about locks. */
@NullMarked
package io.baton.agent.internal.protocol.job;

import org.jspecify.annotations.NullMarked;
