/**
 * The implementation of {@link io.baton.agent.job.Jobs}. The planners decide what to do next,
 * without clock, I/O or threads. {@link io.baton.agent.internal.job.JobDriver} carries it out.
 */
@NullMarked
package io.baton.agent.internal.job;

import org.jspecify.annotations.NullMarked;
