package io.baton.run.recipe;

import io.baton.agent.replication.ReplicaCondition;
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
 * @param busy whether the service is alive, but has refused to tell its state
 * @param obstacle why a promotion of this replica would do harm, or empty
 */
public record ProbeResult(
    ReplicaCondition condition, boolean empty, boolean busy, String obstacle) {
  /** Returns the role and the position. */
  public ReplicaStatus status() {
    return condition.status();
  }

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
    Optional<Long> applied = lines.take("applied").map(value -> offset("applied", value));
    String replayProblem = lines.take("replay-problem").orElse("");
    String warning = lines.take("warning").orElse("");
    String restartReason = lines.take("restart-reason").orElse("");
    String pendingWrite = lines.take("pending-write").orElse("");
    String obstacle = lines.take("obstacle").orElse("");
    lines.requireAllTaken(
        "role, data, offset, applied, ready, following, standby.MEMBER, detail, replay-problem,"
            + " obstacle, warning, restart-reason and pending-write");

    if (data.isPresent() != offset.isPresent()) {
      throw new IllegalArgumentException("data and offset must be printed together");
    }
    if (data.isPresent() && data.get().isBlank()) {
      throw new IllegalArgumentException("data must not be empty; omit it if it is unknown");
    }
    boolean busy = role.equals("busy");
    if ((empty || busy) && data.isPresent()) {
      throw new IllegalArgumentException("role=" + role + " cannot have data and offset");
    }
    if (applied.isPresent() && offset.isEmpty()) {
      throw new IllegalArgumentException("applied needs data and offset");
    }
    ReplicaStatus status =
        new ReplicaStatus(
            role(role),
            data.orElse(""),
            offset.orElse(0L),
            ready,
            following,
            standbys,
            plain(detail));
    ReplicaCondition condition =
        ReplicaCondition.of(status)
            .withReplayProblem(plain(replayProblem))
            .withWarning(plain(warning))
            .withRestartReason(plain(restartReason))
            .withPendingWrite(plain(pendingWrite));
    return new ProbeResult(
        applied.map(condition::withApplied).orElse(condition), empty, busy, plain(obstacle));
  }

  static String plain(String text) {
    return TerminalText.withoutSequences(text).replaceAll("\\p{Cc}", " ");
  }

  private static ServiceRole role(String value) {
    return switch (value) {
      case "primary" -> ServiceRole.PRIMARY;
      case "replica" -> ServiceRole.REPLICA;
      case "stopped", "empty", "busy" -> ServiceRole.STOPPED;
      default ->
          throw ResultLines.invalid("role", value, "primary, replica, stopped, empty or busy");
    };
  }

  private static long offset(String key, String value) {
    if (!value.matches("[0-9]+") || new BigInteger(value).bitLength() >= Long.SIZE) {
      throw ResultLines.invalid(key, value, "a decimal number from 0 to 2^63 - 1");
    }
    return Long.parseLong(value);
  }
}
