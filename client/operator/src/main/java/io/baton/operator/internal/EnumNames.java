package io.baton.operator.internal;

import io.baton.proto.v1.Cause;
import io.baton.proto.v1.IncidentCause;
import io.baton.proto.v1.JobOutcome;
import io.baton.proto.v1.Mode;
import io.baton.proto.v1.Presence;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.Role;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats the enum values of the gRPC API for display, without their type prefixes such as {@code
 * CAUSE_}.
 */
public final class EnumNames {
  /**
   * Matches control characters, including the 8-bit ones, line separators, and overrides of the
   * writing direction.
   */
  private static final Pattern CONTROLS =
      Pattern.compile("[\\p{Cc}\\x{2028}-\\x{202E}\\x{2066}-\\x{2069}]+");

  private EnumNames() {}

  public static String of(Cause cause) {
    return strip(cause.name(), "CAUSE_");
  }

  /**
   * Parses the name of a cause. Case, the prefix, and hyphens in place of underscores are ignored.
   * Returns empty if there is no such cause.
   */
  public static Optional<Cause> cause(String text) {
    String normalized = strip(text.strip().toUpperCase(Locale.ROOT).replace('-', '_'), "CAUSE_");
    return known().filter(cause -> of(cause).equals(normalized)).findFirst();
  }

  /** Returns the names of all causes, separated by commas. */
  public static String causes() {
    return known().map(EnumNames::of).collect(Collectors.joining(", "));
  }

  private static Stream<Cause> known() {
    return Arrays.stream(Cause.values())
        .filter(cause -> cause != Cause.UNRECOGNIZED && cause != Cause.CAUSE_UNSPECIFIED);
  }

  public static String of(Readiness readiness) {
    return strip(readiness.name(), "READINESS_");
  }

  public static String of(Presence presence) {
    return strip(presence.name(), "PRESENCE_");
  }

  public static String of(Role role) {
    return strip(role.name(), "ROLE_");
  }

  public static String of(IncidentCause cause) {
    return strip(cause.name(), "INCIDENT_CAUSE_");
  }

  public static String of(JobOutcome outcome) {
    return strip(outcome.name(), "JOB_OUTCOME_");
  }

  public static String of(Mode mode) {
    return strip(mode.name(), "MODE_").toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Formats a number, or returns an empty string if it is 0. */
  public static String orEmpty(long number) {
    return number == 0 ? "" : Long.toString(number);
  }

  /**
   * Replaces control characters with spaces, so that untrusted text cannot move the cursor of a
   * terminal.
   */
  public static String printable(String text) {
    return CONTROLS.matcher(text).replaceAll(" ");
  }

  private static String strip(String name, String prefix) {
    String normalized = name.startsWith(prefix) ? name.substring(prefix.length()) : name;
    return normalized.equals("UNSPECIFIED") ? "" : normalized;
  }
}
