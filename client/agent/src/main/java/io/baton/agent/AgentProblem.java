package io.baton.agent;

/**
 * Something that prevents an agent from working. See {@link Agent#problems}. Immutable.
 *
 * @param code the kind of problem, on which a program can base a decision
 * @param group the affected group, or an empty string if the whole agent is affected
 * @param field the request field or the configuration key that a coordinator has named, such as
 *     {@code limits.jobs-per-account}, or an empty string
 * @param message a description for people, whose wording may change in any release
 */
public record AgentProblem(ProblemCode code, String group, String field, String message) {
  /** Creates a problem that names no group and no field. */
  public AgentProblem(ProblemCode code, String message) {
    this(code, "", "", message);
  }

  /** Returns a copy with another message. */
  public AgentProblem withMessage(String other) {
    return new AgentProblem(code, group, field, other);
  }

  /** Returns a copy that affects the given group. */
  public AgentProblem inGroup(String name) {
    return new AgentProblem(code, name, field, message);
  }

  /** Returns the message, prefixed with the group if there is one. */
  @Override
  public String toString() {
    return group.isEmpty() ? message : "group " + group + ": " + message;
  }
}
