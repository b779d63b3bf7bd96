package io.baton.agent.internal.port;

import io.baton.agent.ActiveMember;
import io.baton.agent.Readiness;
import io.baton.agent.internal.port.ProbeProblem.Kind;
import io.baton.agent.internal.port.ProbeProblem.Probe;
import io.baton.agent.internal.protocol.health.MemberStatus;
import io.baton.agent.internal.protocol.takeover.Obstacle;
import io.baton.agent.internal.protocol.takeover.Standing;
import io.baton.files.internal.fitness.Fitness;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The state of a member in one group at a point in time.
 *
 * @param epoch the lease's epoch, or 0 if the member is not active
 * @param remainingMillis how long the lease is guaranteed to stay valid
 * @param stopping whether the member was active, and its {@code onPassive} has not returned yet
 * @param stuck whether a callback is still running after it was interrupted, so that only a restart
 *     helps
 * @param broken whether the agent cannot recover from an error
 * @param activeMembers all active members of the group
 */
public record RoleSnapshot(
    String group,
    String member,
    long epoch,
    long remainingMillis,
    boolean stopping,
    Contact contact,
    boolean stuck,
    boolean broken,
    boolean hasRolloutId,
    MemberStatus status,
    List<ActiveMember> activeMembers) {
  private static final String REPLACED = "the cluster has been replaced";

  /**
   * The member's contact with the coordinators.
   *
   * @param joined whether the member has joined since the agent started, even if it is disconnected
   *     now
   * @param rejected whether the coordinators refuse the agent's session or the member's join
   * @param onPromises whether the member's lease rests on its peers' promises. The agent may be
   *     connected, while its claim is deferred
   */
  public record Contact(
      boolean joined,
      boolean connected,
      boolean rejected,
      boolean clusterReplaced,
      boolean onPromises) {}

  public boolean isActive() {
    return epoch != 0;
  }

  public Readiness readiness() {
    return status.health().readiness();
  }

  /** Returns the reason for the readiness. */
  public String reason() {
    return status.health().reason();
  }

  /** Returns the explanation that accompanies the member's role. */
  String why() {
    return contact.clusterReplaced() ? REPLACED : reason();
  }

  /** Returns whether {@code /live} fails. */
  public boolean needsRestart() {
    return failure(Probe.LIVE).isPresent();
  }

  /** Returns whether {@code /ready} fails because of the member's rollout ID. */
  public boolean isRolloutBlocked() {
    return !rolloutProblem().isEmpty();
  }

  /** Returns why the probe fails, if it does. */
  Optional<String> failure(Probe probe) {
    return problems().stream()
        .filter(each -> each.fails(probe))
        .map(ProbeProblem::text)
        .findFirst();
  }

  /** Lists the problems from which all probes follow, with the most important one first. */
  private List<ProbeProblem> problems() {
    Fitness fitness = status.ownFitness();
    String reason = reason();
    List<ProbeProblem> all = new ArrayList<>();
    addIf(all, broken, Kind.NEEDS_RESTART, "the agent cannot recover from an error");
    addIf(
        all, stuck, Kind.NEEDS_RESTART, "a callback has not returned although it was interrupted");
    addIf(all, fitness == Fitness.HUNG, Kind.NEEDS_RESTART, reason);
    addIf(all, contact.clusterReplaced(), Kind.NEEDS_RESTART, REPLACED);
    // Without coordinators, services fail for reasons that no replacement cures, and all at once.
    if (contact.connected() && !contact.onPromises()) {
      addIf(
          all,
          status.record().isLooping(),
          Kind.DEFECTIVE,
          "the service fails soon after each start");
      addIf(all, fitness.isUnhealthy(), Kind.DEFECTIVE, reason);
    }
    addIf(all, !isActive() && !fitness.isReady(), Kind.NOT_READY, reason);
    addIf(all, !contact.joined(), Kind.NOT_READY, "the member has not joined its group yet");
    addIf(all, isRolloutBlocked(), Kind.ROLLOUT_BLOCKED, rolloutProblem());
    addIf(all, isActive() || stopping, Kind.CANNOT_TAKE_OVER, reason);
    addIf(all, contact.rejected(), Kind.CANNOT_TAKE_OVER, "the coordinators reject the member");
    boolean doubtful = status.health().fitness().compareTo(Fitness.DOUBTFUL) >= 0;
    addIf(all, doubtful, Kind.CANNOT_TAKE_OVER, reason);
    addIf(all, status.drained(), Kind.CANNOT_TAKE_OVER, "drained");
    Obstacle obstacle = Objects.requireNonNullElse(status.standing(), Standing.CLEAR).obstacle();
    addIf(all, obstacle != Obstacle.NONE, Kind.CANNOT_TAKE_OVER, obstacle.name());
    return all;
  }

  private static void addIf(List<ProbeProblem> all, boolean present, Kind kind, String text) {
    if (present) {
      all.add(new ProbeProblem(kind, text));
    }
  }

  /**
   * The member on trial is ready, so that it gets traffic. After a setback it is not, because the
   * trial could then outlast the orchestrator's wait.
   */
  private String rolloutProblem() {
    Standing standing = status.standing();
    if (standing == null) {
      return hasRolloutId ? "the state of the rollout is not known yet" : "";
    }
    if (!standing.needsTrial() || (isActive() && !status.setBack())) {
      return "";
    }
    return standing.rollout() == Standing.Rollout.FAILED
        ? "the rollout has failed its trial"
        : "the rollout has not passed its trial yet";
  }
}
