/**
 * The replicated state machine, which takes a state and a command and produces events and the next
 * state. It uses no clock, I/O, threads or randomness. Start at {@link
 * io.baton.coordinator.state.StateMachine}, which applies commands to the data in {@link
 * io.baton.coordinator.state.ClusterState}.
 *
 * <p>Only this package and its subpackages know the feature levels below the previous release's,
 * because stored logs must replay. See {@link io.baton.coordinator.state.spec.ReplayRule}.
 *
 * <p>Jobs, locks and replicas each have one package, so the lease code can be read alone. Some
 * mutating methods must therefore be public, and a test, instead of the compiler, ensures that only
 * events change the state.
 */
@NullMarked
package io.baton.coordinator.state;

import org.jspecify.annotations.NullMarked;
