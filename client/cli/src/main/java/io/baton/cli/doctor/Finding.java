package io.baton.cli.doctor;

/**
 * Something that is wrong, or worth knowing. Ids and severities are part of the interface.
 *
 * @param id of its kind, for programs
 * @param about a coordinator's id, an address or a name; empty: the whole
 * @param text what was measured
 * @param advice what to do
 */
public record Finding(String id, Severity severity, String about, String text, String advice) {
  /** The mildest first. */
  public enum Severity {
    /** May well be intended; changes no exit code. */
    NOTE,
    /** Is to be looked at. */
    WARNING,
    /** Nothing can be decided, or a group has no active. */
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
