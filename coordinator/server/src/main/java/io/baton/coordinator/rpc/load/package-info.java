/**
 * Keeps calls from costing the agents their leases: bounds the memory that calls hold, and the time
 * that queries take on the core thread. What does not fit fails with a clear error.
 */
@NullMarked
package io.baton.coordinator.rpc.load;

import org.jspecify.annotations.NullMarked;
