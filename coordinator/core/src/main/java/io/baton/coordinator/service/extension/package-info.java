/**
 * Lets a lease outlast a stalled log (protocol rules 21 to 24). A renewal needs a leader and a
 * majority's disks. To keep a lease, it is enough that a majority promises not to give it away, and
 * that promise can live in memory.
 *
 * <p>An acknowledgement carries a {@link Ticket}. An agent whose next acknowledgement is overdue
 * sends the ticket to any coordinator, whose {@link MajorityPoll} asks each {@link ExtensionVoter}.
 * Before the leader relies on an agent's deadline having passed, its {@link ExpiryBarrier} asks a
 * majority too. The two majorities share a voter, which never agrees to both.
 *
 * <p>An adapter implements {@link VoterPort}, and passes {@link VotedExtensions} to the core. It
 * calls the voter's {@code start}, {@code onVotersAppended}, {@code onVotersApplied} and {@code
 * respond}, and {@link MajorityPoll#extend} for the agents' requests. None of these waits for the
 * core thread.
 */
@NullMarked
package io.baton.coordinator.service.extension;

import org.jspecify.annotations.NullMarked;
