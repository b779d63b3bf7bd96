/**
 * Records the times in which a slot had no working holder. {@link
 * io.baton.coordinator.state.incident.IncidentChanges} observes the events of the state machine,
 * and members' reports make the times exact. No decision reads an incident.
 */
@NullMarked
package io.baton.coordinator.state.incident;

import org.jspecify.annotations.NullMarked;
