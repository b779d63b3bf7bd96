/**
 * Drives a service with replicated data. {@code ReplicaTracker} and the planners decide without a
 * clock, I/O or threads, and {@code ReplicaDriver} carries out their decisions.
 */
@NullMarked
package io.baton.agent.internal.replication;

import org.jspecify.annotations.NullMarked;
