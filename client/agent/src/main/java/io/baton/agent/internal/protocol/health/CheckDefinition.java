package io.baton.agent.internal.protocol.health;

import java.util.List;

/**
 * A health check as defined in the group's spec. The core only passes it on.
 *
 * @param target the URL and its {@code HttpOptions} for HTTP; host:port for TCP; host:port and the
 *     service name, which may be empty, for GRPC; the path for DISK; the command and its arguments
 *     for COMMAND
 * @param minFreeBytes the required free space, for DISK
 */
public record CheckDefinition(
    String name,
    Kind kind,
    List<String> target,
    long minFreeBytes,
    long intervalMillis,
    long timeoutMillis,
    int rise,
    int fall) {
  public CheckDefinition {
    target = List.copyOf(target);
  }

  /** The type of a check. */
  public enum Kind {
    HTTP,
    TCP,
    GRPC,
    DISK,
    COMMAND,
    /** A type that was added in a later version. */
    UNKNOWN
  }
}
