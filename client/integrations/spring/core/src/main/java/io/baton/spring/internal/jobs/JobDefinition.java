package io.baton.spring.internal.jobs;

import io.baton.agent.job.Job;
import io.baton.agent.job.Schedule;
import java.lang.reflect.Method;
import java.time.Duration;

/**
 * A job as its annotations define it.
 *
 * @param initialDelay how long this instance waits after its startup before it claims due times
 * @param scheduler the qualifier of the task scheduler, or an empty string for the default one
 */
record JobDefinition(
    Method method, Job job, Schedule schedule, Duration initialDelay, String scheduler) {}
