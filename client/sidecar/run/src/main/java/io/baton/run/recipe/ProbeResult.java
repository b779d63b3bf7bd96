package io.baton.run.recipe;

import io.baton.agent.replication.ReplicaStatus;
import io.baton.agent.replication.ReplicaStatus.ServiceRole;
import io.baton.tls.TerminalText;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The result of a recipe's {@code probe} action.
 *
 * @param empty whether the command cannot start before {@code follow} has copied the data
 */
public record ProbeResult(ReplicaStatus status, boolean empty) {
  /**
   * Parses the action's output.
   *
   * @throws IllegalArgumentException if the output violates the contract
   */
  static ProbeResult parse(String output) {
    ResultLines lines = new ResultLines(output);
    String role = lines.take("role").orElse("");
    Optional<String> data = lines.take("data");
    Optional<Long> offset = lines.take("offset").map(value -> offset("offset", value));
    boolean ready = lines.takeFlag("ready");
    boolean following = lines.takeFlag("following");
    Map<String, Long> standbys = new HashMap<>();
    lines
        .takeAll("standby.", "\\p{Graph}+")
        .forEach((member, value) -> standbys.put(member, offset("standby." + member, value)));
    boolean empty = role.equals("empty");
    String detail =
        lines.take("detail").orElse(empty ? "no data yet; waiting for a primary to copy" : "");
    lines.requireAllTaken("role, data, offset, ready, following, standby.MEMBER and detail");

    if (data.isPresent() != offset.isPresent()) {
      throw new IllegalArgumentException("data and offset must be printed together");
    }
    if (data.isPresent() && data.get().isBlank()) {
      throw new IllegalArgumentException("data must not be empty; omit it if it is unknown");
    }
    if (empty && data.isPresent()) {
      throw new IllegalArgumentException("role=empty cannot have data and offset");
    }
    return new ProbeResult(
        new ReplicaStatus(
            role(role),
            data.orElse(""),
            offset.orElse(0L),
            ready,
            following,
            standbys,
            TerminalText.withoutSequences(detail).replaceAll("\\p{Cc}", " ")),
        empty);
  }

  private static ServiceRole role(String value) {
    return switch (value) {
      case "primary" -> ServiceRole.PRIMARY;
      case "replica" -> ServiceRole.REPLICA;
      case "stopped", "empty" -> ServiceRole.STOPPED;
      default -> throw ResultLines.invalid("role", value, "primary, replica, stopped or empty");
    };
  }

  private static long offset(String key, String value) {
    if (!value.matches("[0-9]+") || new BigInteger(value).bitLength() >= Long.SIZE) {
      throw ResultLines.invalid(key, value, "a decimal number from 0 to 2^63 - 1");
    }
    return Long.parseLong(value);
  }
}
