package io.baton.agent.internal.witness;

/**
 * An agent's settings for crash witnesses.
 *
 * @param startsProcess whether the agent starts its own witness
 * @param marker see {@link io.baton.agent.AgentBuilder#crashWitnessMarker}; empty if there is none
 */
public record WitnessSettings(boolean startsProcess, String marker) {
  /** No witness process and no marker. */
  public static final WitnessSettings DEFAULT = new WitnessSettings(false, "");
}
