package io.baton.coordinator.raft.voters;

import io.baton.coordinator.disk.DataDirectory;
import io.baton.coordinator.raft.VoterId;
import io.baton.coordinator.service.level.LevelPolicy;
import io.baton.coordinator.state.model.CoordinatorInfo;

/**
 * Decides whether a data directory may replace the one with which a coordinator is registered.
 *
 * <p>The new directory gets its own {@link VoterId}, so the replacement is an ordinary Raft
 * membership change. It needs a majority of the old voters, of which the new directory is not one.
 * The directory is registered only after that change has been committed. A registration is
 * therefore proof that all earlier directories are obsolete, even if it comes from a coordinator
 * that lags behind.
 */
public final class RejoinPolicy {
  private RejoinPolicy() {}

  /**
   * The data directory that responds at a coordinator's address.
   *
   * @param empty whether it has not been admitted to any Raft group
   * @param generation the generation with which it was admitted, or 0
   */
  public record Applicant(String directory, boolean empty, int generation) {}

  /** What the leader does with an applicant. */
  public sealed interface Decision {
    /** The applicant is the registered directory. */
    record AlreadyVoter() implements Decision {}

    /** Admit the applicant, let it catch up, swap the voters, and then register it as given. */
    record Replace(CoordinatorInfo replacement) implements Decision {}

    /** The applicant cannot rejoin now. */
    record Refuse(String reason) implements Decision {}
  }

  /**
   * Decides on an applicant. One that was admitted by an interrupted attempt keeps its identity.
   *
   * @param registered the registration, which must match the committed voters
   * @param level the cluster's feature level
   * @param voters the number of voters
   * @param othersResponding the number of responding voters with another name, including the leader
   */
  public static Decision decide(
      CoordinatorInfo registered,
      Applicant applicant,
      int level,
      int voters,
      int othersResponding) {
    if (applicant.directory().equals(registered.directory())) {
      return new Decision.AlreadyVoter();
    }
    if (!LevelPolicy.CURRENT.serves(level)) {
      return new Decision.Refuse("the leader has not raised the feature level yet");
    }
    if (!applicant.empty() && applicant.generation() <= registered.generation()) {
      return new Decision.Refuse(replacedMessage(registered.id()));
    }
    if (2 * othersResponding <= voters) {
      return new Decision.Refuse(
          "only %d of %d coordinators are available without %s, which is no majority"
              .formatted(othersResponding, voters, registered.id()));
    }
    int generation = applicant.empty() ? registered.generation() + 1 : applicant.generation();
    return new Decision.Replace(registered.withDirectory(applicant.directory(), generation));
  }

  /** Returns whether a peer's registration proves that a directory can never be a voter again. */
  public static boolean isReplaced(VoterId own, VoterId registered) {
    return registered.generation() >= own.generation() && !registered.equals(own);
  }

  public static String replacedMessage(String name) {
    return "this data directory of coordinator "
        + name
        + " has been replaced by a newer one. "
        + DataDirectory.rejoinAdvice();
  }
}
