/**
 * Scheduled jobs that run once per due time across all members of a group. Start with {@link
 * io.baton.agent.job.Jobs}.
 */
@NullMarked
package io.baton.agent.job;

import org.jspecify.annotations.NullMarked;
