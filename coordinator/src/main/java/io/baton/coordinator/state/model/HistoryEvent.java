package io.baton.coordinator.state.model;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A state change as it is stored in the history and delivered to watches.
 * @param atMillis the proposer's wall-clock time, which is never used to order events
 * @param group the affected group, or empty if there is none
 * @param member the affected member, or empty if there is none
 * @param epoch the epoch of the affected lease, or 0 if there is none
 * @param session the affected session, or 0 if there is none
 * @param handover the handover that this event completes, or null if there is none
 */
public record HistoryEvent(
    long revision,
    long atMillis,
    Type type,
    String group,
    String member,
    int slot,
    long epoch,
    long session,
    @Nullable Cause cause,
    Actor actor,
    List<Candidate> candidates,
    int candidatesOmitted,
    Map<String, String> details,
    @Nullable HandoverRecord handover) {
  public HistoryEvent {
    candidates = List.copyOf(candidates);
    details = java.util.Collections.unmodifiableMap(new TreeMap<>(details));
  }

  /**
   * Creates an event that does not complete a handover.
   */
  public HistoryEvent(
      long revision,
      long atMillis,
      Type type,
      String group,
      String member,
      int slot,
      long epoch,
      long session,
      @Nullable Cause cause,
      Actor actor,
      List<Candidate> candidates,
      int candidatesOmitted,
      Map<String, String> details) {
    this(
        revision,
        atMillis,
        type,
        group,
        member,
        slot,
        epoch,
        session,
        cause,
        actor,
        candidates,
        candidatesOmitted,
        details,
        null);
  }

  /**
   * The type of an event. The names are part of the API and must never change.
   */
  public enum Type {
    CLUSTER_FOUNDED,
    COORDINATOR_REGISTERED,
    COORDINATOR_RETIRED,
    LEADER_SUSPECTED_ITSELF,
    GROUP_CREATED(PicturePart.OUTLINE),
    GROUP_CHANGED(PicturePart.OUTLINE),
    TTL_SETTLED,
    GROUP_DELETED(PicturePart.OUTLINE),
    GROUP_REMOVED(PicturePart.OUTLINE),
    SESSION_OPENED,
    SESSION_SUPERSEDED,
    SESSION_ENDED,
    MEMBER_JOINED(PicturePart.MEMBER),
    MEMBER_GONE(PicturePart.MEMBER),
    READINESS_CHANGED(PicturePart.MEMBER),
    LEASE_GRANTED(PicturePart.SLOT),
    LEASE_STARTED(PicturePart.SLOT),
    LEASE_REVOKED(PicturePart.SLOT),
    LEASE_ENDED(PicturePart.SLOT),
    GROUP_PAUSED,
    GROUP_RESUMED,
    CLUSTER_PAUSED,
    CLUSTER_RESUMED,
    GROUP_FLAPPING,
    GROUP_ACKNOWLEDGED,
    MEMBER_DRAINED(PicturePart.MEMBER),
    MEMBER_UNDRAINED(PicturePart.MEMBER),
    HOST_DRAINED(PicturePart.MEMBERS_OF_HOST),
    HOST_UNDRAINED(PicturePart.MEMBERS_OF_HOST),
    SWITCHOVER_PLANNED,
    SWITCHOVER_DROPPED,
    FAILOVER_APPROVED,
    FAILOVER_WITHHELD,
    WAIT_PASSED,
    PEERS_OFFERED,
    PEERS_ACKNOWLEDGED,
    PEER_SUCCEEDED,
    AGREEMENT_ENDED,
    LEVEL_RAISED("The cluster's feature level was raised to {level}."),
    MEMBER_RETURNS(
        "Member {member} of group {group} is restarting; its slots are reserved for it."),
    HISTORY_FORGOTTEN(
        "The oldest retained events, starting at revision {from_revision}, have expired and were discarded."),
    CLUSTER_RESTORED(
        "The cluster was restored from revision {from_revision}; no leases are granted for {millis} ms."),
    OLD_COPY_NOTICED(
        "Revision {witnessed} was seen before the cluster reached it, so the data was rolled back; groups in which grants are now blocked: {groups}."),
    ACCESS_GRANTED("Account {account} was granted the role {role}."),
    ACCESS_REVOKED("Account {account} was removed."),
    ACCESS_SWITCHED("Access control was switched {to}."),
    LEASE_RELEASE_REQUESTED(PicturePart.SLOT),
    LEASE_RELEASE_ABORTED(PicturePart.SLOT),
    RELEASE_REQUESTS_ENABLED(
        PicturePart.MEMBER,
        "Planned handovers now wait for member {member} of group {group} to finish its work.");

    private final PicturePart picture;
    private final String sentence;

    /**
     * Creates a type that affects no group's members or slots.
     */
    Type() {
      this(PicturePart.NOTHING);
    }

    Type(PicturePart picture) {
      this(picture, "");
    }

    Type(String sentence) {
      this(PicturePart.NOTHING, sentence);
    }

    /**
     * Creates a type with a sentence template, as used by types added from feature level 2 on.
     */
    Type(PicturePart picture, String sentence) {
      this.picture = picture;
      this.sentence = sentence;
    }

    /**
     * Returns the template of the human-readable description, or an empty string for types that are formatted by dedicated code. Placeholders are in braces, and are {@code group}, {@code member}, {@code slot} or the name of a detail.
     */
    public String sentence() {
      return sentence;
    }

    /**
     * Returns the part of a group's view that an event of this type can change.
     */
    public PicturePart picture() {
      return picture;
    }
  }

  /**
   * The part of a group's view, as its watchers see it, that an event can change.
   */
  public enum PicturePart {
    OUTLINE,
    SLOT,
    MEMBER,
    MEMBERS_OF_HOST,
    NOTHING
  }
}
