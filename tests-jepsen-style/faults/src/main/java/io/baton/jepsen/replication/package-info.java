/**
 * Injects the same faults into replicated databases under Baton and under other failover managers,
 * and measures write pauses and lost commits.
 */
@NullMarked
package io.baton.jepsen.replication;

import org.jspecify.annotations.NullMarked;
