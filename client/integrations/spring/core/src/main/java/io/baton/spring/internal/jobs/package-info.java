/** Schedules {@code @RunOnce} methods as the agent's jobs. */
@NullMarked
package io.baton.spring.internal.jobs;

import org.jspecify.annotations.NullMarked;
