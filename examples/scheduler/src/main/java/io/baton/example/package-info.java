/**
 * An example job scheduler that runs under Baton. Use it as a template for embedding the agent.
 *
 * <p>Start with {@link io.baton.example.NodeMain}, which sets up the agent. {@link
 * io.baton.example.SchedulerRole} handles the role changes, and {@link io.baton.example.JobRunner}
 * shows how the fence keeps database writes safe even if the writer is no longer the active member.
 * {@link io.baton.example.SlotNodeMain} is a second example, of a sharded service.
 */
@NullMarked
package io.baton.example;

import org.jspecify.annotations.NullMarked;
