package io.baton.agent.internal.witness;

/**
 * An agent's settings for crash witnesses.
 *
 * @param marker see {@link io.baton.agent.AgentBuilder#crashWitnessMarker}; empty if there is none
 */
public record WitnessSettings(Mode mode, String marker) {
  /** No witness process and no marker. */
  public static final WitnessSettings NONE = new WitnessSettings(Mode.OFF, "");

  /** Whether the agent has a witness of its own, and what that witness waits for. */
  public enum Mode {
    OFF,
    /** Outside containers. The witness waits for the stop margin, and for child processes. */
    DEFAULT,
    /** The application has asked for a witness, which reports at once. */
    EXPLICIT
  }
}
