/**
 * Failover for services whose members each keep a copy of the data, such as a database primary and
 * its replicas. Start with {@link io.baton.agent.replication.ReplicatedService}.
 */
@NullMarked
package io.baton.agent.replication;

import org.jspecify.annotations.NullMarked;
