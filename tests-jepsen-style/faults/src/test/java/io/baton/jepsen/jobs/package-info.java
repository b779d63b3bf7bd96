/**
 * Runs scheduled jobs from Spring, {@code baton once} and ShedLock on three machines with skewed
 * clocks, injects faults, and counts starts and commits in PostgreSQL.
 */
@NullMarked
package io.baton.jepsen.jobs;

import org.jspecify.annotations.NullMarked;
