/**
 * Tracks the deadlines that do not depend on renewals: delays, minimum hold times, old tokens and
 * retained history. This state is local to each coordinator, and owned by the core thread.
 */
@NullMarked
package io.baton.coordinator.service.deadline;

import org.jspecify.annotations.NullMarked;
