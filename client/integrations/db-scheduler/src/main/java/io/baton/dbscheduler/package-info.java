/**
 * Lets db-scheduler recover the executions of a dead node without waiting for missed heartbeats.
 * Start with {@link io.baton.dbscheduler.BatonScheduler}.
 */
@NullMarked
package io.baton.dbscheduler;

import org.jspecify.annotations.NullMarked;
