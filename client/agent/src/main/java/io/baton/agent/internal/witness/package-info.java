/**
 * The crash witness, a process that reports a member's death from the member's own machine. {@link
 * io.baton.agent.internal.witness.CrashWitnesses} is the member's side, and {@link
 * io.baton.agent.internal.witness.WitnessMain} is the witness's. A restarted member gets the same
 * proof from a {@link io.baton.agent.internal.witness.PredecessorCheck}.
 */
@NullMarked
package io.baton.agent.internal.witness;

import org.jspecify.annotations.NullMarked;
