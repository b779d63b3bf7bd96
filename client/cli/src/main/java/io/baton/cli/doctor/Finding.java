package io.baton.cli.doctor;

/**
 * A problem or a note that a doctor check reports. Ids and severities are part of the CLI's stable
 * interface.
 *
 * @param id the machine-readable identifier of this kind of finding
 * @param about the coordinator id, address or name that the finding concerns, or an empty string
 *     for the whole cluster
 * @param text a description of what was observed
 * @param advice the suggested fix
 */
public record Finding(String id, Severity severity, String about, String text, String advice) {
  /** The severities, in ascending order. */
  public enum Severity {
    /** The condition may be intentional. It does not affect the exit code. */
    NOTE,
    /** The condition needs attention. */
    WARNING,
    /** The cluster cannot make decisions, or a group has no active member or blocks writes. */
    DOWN
  }

  static Finding note(String id, String about, String text, String advice) {
    return new Finding(id, Severity.NOTE, about, text, advice);
  }

  static Finding warning(String id, String about, String text, String advice) {
    return new Finding(id, Severity.WARNING, about, text, advice);
  }

  static Finding down(String id, String about, String text, String advice) {
    return new Finding(id, Severity.DOWN, about, text, advice);
  }
}
