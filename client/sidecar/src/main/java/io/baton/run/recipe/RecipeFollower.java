package io.baton.run.recipe;

import io.baton.agent.ActiveMember;
import io.baton.run.AgentStatus;
import io.baton.run.CommandMetrics;
import io.baton.run.SupervisedCommand;
import io.baton.run.core.Effect;
import io.baton.run.core.Event;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Makes the service a replica of a primary, and stops it for a rewind or a copy if necessary. The
 * caller must control the command; see {@link Event.Suspend}.
 */
final class RecipeFollower {
  /** How often the command must exit before its data is assumed to need a repair. */
  private static final int START_ATTEMPTS = 3;

  /** Limits the wait for a starting service, which may need {@code follow} to finish starting. */
  private static final Duration STARTUP_WAIT = Duration.ofMillis(250);

  /** Limits the wait for a starting service after {@code follow} has failed on it. */
  private static final Duration SLOW_STARTUP_WAIT = Duration.ofSeconds(10);

  private final Recipe recipe;
  private final RecipeProcess process;
  private final SupervisedCommand command;
  private final AgentStatus status;
  private final CommandMetrics metrics;

  /** The lines of the previous attempt if it failed, which are not logged again. */
  private Set<String> mutedLines = Set.of();

  private final Set<String> lines = new HashSet<>();

  /** How many repairs have ended since the service last followed, or the primary changed. */
  private int repairs;

  private long primaryEpoch;
  private String repairReason = "";
  private volatile String warning = "";

  RecipeFollower(
      Recipe recipe,
      RecipeProcess process,
      SupervisedCommand command,
      AgentStatus status,
      CommandMetrics metrics) {
    this.recipe = recipe;
    this.process = process;
    this.command = command;
    this.status = status;
    this.metrics = metrics;
  }

  /**
   * Returns once the service follows the primary.
   *
   * @param reclone whether to replace the data even if it could follow
   */
  void follow(ActiveMember primary, boolean reclone) throws IOException, InterruptedException {
    lines.clear();
    if (reclone || primary.epoch() != primaryEpoch) {
      forgetRepairs();
      primaryEpoch = primary.epoch();
    }
    try {
      if (reclone || !followWithoutRepair(primary)) {
        log(
            "rewinding or copying the data from "
                + primary.member()
                + ", with the command stopped");
        if (repairs > 0) {
          warning =
              "its data has been rewound or copied again, in attempt %d to follow %s%s"
                  .formatted(repairs + 1, primary.member(), repairReason);
        }
        process.stop();
        process.repair(primary, reclone);
        repairs++;
        process.start(Recipe.Start.NORMAL);
        if (!followRunning(primary)) {
          throw new IOException("the recipe asked to stop the command again right after a repair");
        }
      }
    } catch (IOException e) {
      mutedLines = Set.copyOf(lines);
      throw e;
    }
    mutedLines = Set.of();
    forgetRepairs();
    log(
        "following "
            + primary.member()
            + " at "
            + primary.address()
            + " under epoch "
            + primary.epoch());
  }

  private void forgetRepairs() {
    repairs = 0;
    repairReason = "";
    warning = "";
  }

  /** Describes repeated repairs until the service follows. Any thread may call this. */
  String warning() {
    return warning;
  }

  /** Returns false if the data is missing, has diverged, or keeps the command from running. */
  private boolean followWithoutRepair(ActiveMember primary)
      throws IOException, InterruptedException {
    for (int attempt = 0;
        attempt < START_ATTEMPTS && process.ensureStarted(Recipe.Start.NORMAL);
        attempt++) {
      try {
        return followRunning(primary);
      } catch (IOException e) {
        if (command.isRunning()) {
          throw e;
        }
        metrics.count(Effect.Counter.FAILURES);
        log(command.awaitExit().describe("the command"));
      }
    }
    return false;
  }

  private boolean followRunning(ActiveMember primary) throws IOException, InterruptedException {
    if (!process.awaitResponding(STARTUP_WAIT) && command.isRunning()) {
      try {
        return runAction(primary);
      } catch (IOException perhapsTooEarly) {
        if (!process.awaitResponding(SLOW_STARTUP_WAIT)) {
          throw perhapsTooEarly;
        }
      }
    }
    if (!command.isRunning()) {
      throw new IOException(command.awaitExit().describe("the command"));
    }
    return runAction(primary);
  }

  private boolean runAction(ActiveMember primary) throws IOException, InterruptedException {
    Optional<String> reason = recipe.followRunning(primary, command.latestExit());
    repairReason = reason.filter(text -> !text.isEmpty()).map(text -> ": " + text).orElse("");
    return reason.isEmpty();
  }

  private void log(String line) {
    if (lines.add(line) && !mutedLines.contains(line)) {
      status.log(line);
    }
  }
}
