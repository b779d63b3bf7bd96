/**
 * Has db-scheduler take up the jobs of a dead node at once: see {@link
 * io.baton.dbscheduler.BatonScheduler}.
 */
@NullMarked
package io.baton.dbscheduler;

import org.jspecify.annotations.NullMarked;
