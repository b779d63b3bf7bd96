package io.baton.coordinator.state.model;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One change as history keeps and watches deliver it.
 *
 * @param atMillis the proposer's wall clock, for people; never compared
 * @param group empty where the change is not a group's; {@code member} likewise
 * @param epoch 0 where the change is not a lease's
 * @param session 0 where the change is not a session's
 * @param handover null where the change does not end one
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

  /** One that ends no handover. */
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

  /** What changed. Names are part of the API: they are never renamed. */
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
        "Member {member} of group {group} leaves and comes back: its slots are kept for it."),
    HISTORY_FORGOTTEN(
        "The oldest events that were kept, from revision {from_revision} on, are forgotten: their"
            + " time has passed."),
    CLUSTER_RESTORED(
        "The cluster was restored from revision {from_revision}; nothing is granted for {millis}"
            + " ms."),
    OLD_COPY_NOTICED(
        "Somebody knows revision {witnessed}, so the data is an older copy; groups that grant"
            + " nothing now: {groups}."),
    ACCESS_GRANTED("Account {account} has the role {role}."),
    ACCESS_REVOKED("Account {account} was removed."),
    ACCESS_SWITCHED("Access control was switched {to}."),
    LEASE_RELEASE_REQUESTED(PicturePart.SLOT),
    LEASE_RELEASE_ABORTED(PicturePart.SLOT),
    RELEASE_REQUESTS_ENABLED(
        PicturePart.MEMBER,
        "Planned handovers now wait for member {member} of group {group} to finish its work.");

    private final PicturePart picture;
    private final String sentence;

    /** Of no group's members and slots. */
    Type() {
      this(PicturePart.NOTHING);
    }

    Type(PicturePart picture) {
      this(picture, "");
    }

    Type(String sentence) {
      this(PicturePart.NOTHING, sentence);
    }

    /** One since feature level 2: it brings its sentence. */
    Type(PicturePart picture, String sentence) {
      this.picture = picture;
      this.sentence = sentence;
    }

    /**
     * For people, with the names of its parts in braces: {@code group}, {@code member}, {@code
     * slot} or a detail's; empty for those that are told apart.
     */
    public String sentence() {
      return sentence;
    }

    /** What it may change of what followers of a group see. */
    public PicturePart picture() {
      return picture;
    }
  }

  /** What of a group's members and slots an event may change. */
  public enum PicturePart {
    OUTLINE,
    SLOT,
    MEMBER,
    MEMBERS_OF_HOST,
    NOTHING
  }
}
