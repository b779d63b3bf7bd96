package io.baton.health.problem;

/**
 * A condition that needs an operator's attention. The code, the group and the subject identify it
 * for as long as it holds. The texts may contain what members have reported, so a display must
 * escape them.
 *
 * @param group the affected group, or an empty string for a problem of the cluster
 * @param subject the coordinator, member, host or other name concerned, or an empty string
 * @param sinceMillis the Unix time since which the problem holds, or 0 if that is unknown
 * @param text a sentence, without a final period, that names the group and the subject
 */
public record Problem(
    ProblemCode code,
    Severity severity,
    String group,
    String subject,
    long sinceMillis,
    String text,
    Remedy remedy) {

  /** Returns a problem of the cluster, with the code's usual severity. */
  public static Problem of(ProblemCode code, String subject, String text, Remedy remedy) {
    return ofGroup(code, "", subject, text, remedy);
  }

  /** Returns a problem of a group, with the code's usual severity. */
  public static Problem ofGroup(
      ProblemCode code, String group, String subject, String text, Remedy remedy) {
    return new Problem(code, code.severity(), group, subject, 0, text, remedy);
  }

  public Problem withSeverity(Severity other) {
    return new Problem(code, other, group, subject, sinceMillis, text, remedy);
  }

  /** Returns the same problem with the time at which it began. */
  public Problem since(long millis) {
    return new Problem(code, severity, group, subject, millis, text, remedy);
  }

  /** Returns what stays the same while the problem holds. */
  public Key key() {
    return new Key(code.id(), group, subject);
  }

  /** Returns the sentence and the remedy as one line. */
  public String line() {
    return text + ". Try: " + remedy.text();
  }

  /** The identity of a problem. The code is a string, because another release may have sent it. */
  public record Key(String code, String group, String subject) {}
}
