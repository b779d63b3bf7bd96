/**
 * Runs a crontab on several machines, for {@code baton cron}. {@link
 * io.baton.run.cron.CrontabFiles} reads it, and {@link io.baton.run.cron.CrontabScheduler} makes
 * each line a job. A line may contain passwords, so only hashes of its text reach the cluster.
 */
@NullMarked
package io.baton.run.cron;

import org.jspecify.annotations.NullMarked;
