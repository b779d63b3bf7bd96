package io.baton.jepsen.cluster;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;

/**
 * An event in an agent's process. It is printed as one line, such as {@code event=activating at=…
 * nanos=… epoch=17}.
 *
 * @param atMillis the wall clock time, for display only
 * @param nanos the {@link System#nanoTime} value, which is comparable between the processes of one
 *     Linux machine
 * @param details all other fields, by name
 */
public record AgentEvent(Kind kind, long atMillis, long nanos, Map<String, String> details) {
  /** The type of an event. */
  public enum Kind {
    /** The process has started, and the agent is connecting. */
    STARTED,
    /** The service reported that it is ready for a lease. */
    READY,
    /** onActive was called. */
    ACTIVATING,
    /** onActive is about to return, and has raised the fence. */
    ACTIVE,
    /** onPassive was called. {@code cause} holds the reason. */
    PASSIVATING,
    /**
     * onPassive is about to end. {@code failed} is set if it throws, and {@code interrupted} if
     * that is because it was interrupted.
     */
    PASSIVE,
    /** Work that ignores its lease has taken a step. See {@link StubbornWork}. */
    WORKED,
    /**
     * The health check has reached its failure threshold, and the agent is about to report the
     * member as unhealthy.
     */
    ILL,
    /** The process was paused. See {@link PauseProbe}. */
    PAUSED,
    /** The result of the {@code write} command. */
    WRITTEN,
    /** The result of the {@code assert} command. */
    ASSERTED
  }

  public AgentEvent {
    details = Map.copyOf(details);
  }

  /** Returns the event's epoch, or 0 if it has none. */
  public long epoch() {
    return Long.parseLong(details.getOrDefault("epoch", "0"));
  }

  /** Returns the event's slot, or 0 if it has none. */
  public int slot() {
    return Integer.parseInt(details.getOrDefault("slot", "0"));
  }

  /** Returns the named detail, or an empty string if it is absent. */
  public String detail(String name) {
    return details.getOrDefault(name, "");
  }

  /** Returns a copy whose time is converted to another clock. */
  AgentEvent withClock(LongUnaryOperator clock) {
    return new AgentEvent(kind, atMillis, clock.applyAsLong(nanos), details);
  }

  String line() {
    String rest =
        new TreeMap<>(details)
            .entrySet().stream()
                .map(e -> " " + e.getKey() + "=" + e.getValue())
                .collect(Collectors.joining());
    return "event="
        + kind.name().toLowerCase(Locale.ROOT)
        + " at="
        + atMillis
        + " nanos="
        + nanos
        + rest;
  }

  /**
   * Parses an event line.
   *
   * @throws IllegalArgumentException if the line does not have the format of {@link #line}
   */
  static AgentEvent parse(String line) {
    Map<String, String> fields = new TreeMap<>();
    for (String pair : line.split(" ", -1)) {
      int equals = pair.indexOf('=');
      if (equals < 0) {
        throw new IllegalArgumentException("malformed event line: " + line);
      }
      fields.put(pair.substring(0, equals), pair.substring(equals + 1));
    }
    return new AgentEvent(
        Kind.valueOf(removeField(fields, "event").toUpperCase(Locale.ROOT)),
        Long.parseLong(removeField(fields, "at")),
        Long.parseLong(removeField(fields, "nanos")),
        fields);
  }

  private static String removeField(Map<String, String> fields, String name) {
    String value = fields.remove(name);
    if (value == null) {
      throw new IllegalArgumentException("event line has no field " + name);
    }
    return value;
  }
}
