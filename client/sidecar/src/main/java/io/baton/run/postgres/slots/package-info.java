/** Watches the replication slots and subscriptions, and removes those of a former manager. */
@NullMarked
package io.baton.run.postgres.slots;

import org.jspecify.annotations.NullMarked;
