/**
 * Injects faults into replicated databases, under Baton and under other failover managers.
 *
 * <p>Each node has its own network namespace and requires passwords. The data is in memory, so
 * these tests cover neither disk latency nor the loss of unsynced writes.
 */
package io.baton.jepsen.replication;
