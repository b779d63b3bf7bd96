/**
 * Runs a command to completion under a lock, for {@code baton cron}, {@code once} and {@code lock}.
 */
@NullMarked
package io.baton.run.job;

import org.jspecify.annotations.NullMarked;
