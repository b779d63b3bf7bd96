/**
 * The recipe for PostgreSQL 14 or later with streaming replication. Start with {@link
 * io.baton.run.postgres.PostgresRecipe}.
 *
 * <p>An action can be interrupted or killed at any moment, and the next one may run in another
 * process. Whatever safety depends on is therefore in files, and memory only saves work.
 */
@NullMarked
package io.baton.run.postgres;

import org.jspecify.annotations.NullMarked;
