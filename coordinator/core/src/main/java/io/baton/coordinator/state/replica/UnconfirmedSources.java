package io.baton.coordinator.state.replica;

import io.baton.coordinator.state.model.Member;
import java.util.List;

/**
 * Finds the copies that may have a later primary's writes, although {@link LineageAttribution} has
 * no proof of it. Feature level 4.
 *
 * <p>That happens if a call to follow takes effect without succeeding, or if a replica reconnects
 * by itself to a source that has moved on.
 */
final class UnconfirmedSources {
  private final ReplicatedData data;

  UnconfirmedSources(ReplicatedData data) {
    this.data = data;
  }

  /**
   * Returns the new record of a copy with what its last report shows about its source.
   *
   * @param after the record with that report, in the lineage to which it is attributed
   */
  ReplicaRecord observe(ReplicaRecord before, ReplicaRecord after, Member member) {
    ReplicaDetails details = after.lastReport().reportedDetails();
    long told = latestSourceEpoch(before, after, member);
    boolean changed = after.offset() != before.offset() && after.dataId().equals(before.dataId());
    long source = after.evidence().unconfirmedEpoch();
    if (changed && mayHaveFollowed(after, told)) {
      source = told;
    } else if (changed && source == 0 && mayHaveReconnected(before, after)) {
      source = after.lineage();
    }
    ReplicaRecord copy =
        after.with(
            after
                .evidence()
                .withNextSource(details == null ? told : details.nextSourceEpoch())
                .withUnconfirmed(differsFromLaterLineages(after) ? source : 0));
    return before.lineage() == 0 ? onFirstLineage(copy) : copy;
  }

  /**
   * Returns the record of a copy that had no lineage so far. Nothing shows when it got its writes,
   * so it may have reconnected if its source has moved on.
   */
  ReplicaRecord onFirstLineage(ReplicaRecord copy) {
    boolean inDoubt =
        !copy.evidence().unconfirmed() && differsFromLaterLineages(copy) && hasSourceMovedOn(copy);
    return inDoubt ? copy.with(copy.evidence().withUnconfirmed(copy.lineage())) : copy;
  }

  /**
   * Moves a copy that has less than its lineage began with to the ancestor in which its log ends,
   * if a rewind for a later primary explains that. The copy would otherwise count as rolled back.
   */
  ReplicaRecord attributeRewind(ReplicaRecord before, ReplicaRecord after, Member member) {
    LineageHistory lineages = data.lineages();
    long told = latestSourceEpoch(before, after, member);
    boolean rewound =
        lineages.after(after.lineage()).stream()
            .filter(later -> later.epoch() <= told && !later.unstarted())
            .anyMatch(later ->
                lineages.sharedOffset(before, later.epoch()).orElse(Long.MAX_VALUE)
                    <= after.offset());
    if (!rewound || data.inSync().contains(member.id())) {
      return after;
    }
    Lineage end = lineages.get(after.lineage());
    while (after.offset() < end.forkOffset() && end.parent() != 0 && !end.parentUnconfirmed()) {
      end = lineages.get(end.parent());
    }
    return after.withLineage(end.epoch());
  }

  /** An agent of 0.3.0 follows a primary without announcing it. */
  private long latestSourceEpoch(ReplicaRecord before, ReplicaRecord after, Member member) {
    return after.lastReport().reportedDetails() == null
        ? latestEpochSeenBy(member)
        : before.evidence().nextSourceEpoch();
  }

  private long latestEpochSeenBy(Member member) {
    boolean joinedDuringVacancy =
        data.succession().positionRequest() != 0
            && member.joinRevision() > data.succession().positionRequest();
    return joinedDuringVacancy
        ? data.replica(member.id()).evidence().nextSourceEpoch()
        : data.lineages().latest().epoch();
  }

  /** An agent stops naming a source when it begins to follow another. */
  private boolean mayHaveFollowed(ReplicaRecord copy, long told) {
    return copy.lastReport().sourceEpoch() != copy.lineage()
        && hasStartedBetween(copy.lineage(), told);
  }

  /** Replicas follow only a primary that has started. */
  private boolean hasStartedBetween(long lineage, long told) {
    return data.lineages().after(lineage).stream()
        .anyMatch(later -> later.epoch() <= told && !later.unstarted());
  }

  /** A replica continues by itself only with a log that it has not diverged from. */
  private boolean mayHaveReconnected(ReplicaRecord before, ReplicaRecord copy) {
    return hasSourceMovedOn(copy)
        && data.lineages().after(copy.lineage()).stream()
            .flatMap(later -> SharedLog.of(before, later.epoch(), data.lineages()).stream())
            .anyMatch(shared -> shared.most() == before.offset());
  }

  private boolean hasSourceMovedOn(ReplicaRecord copy) {
    ReplicaRecord source = data.replica(data.lineages().get(copy.lineage()).primary());
    return !source.member().equals(copy.member())
        && (source.lineage() != copy.lineage()
            || hasStartedBetween(copy.lineage(), source.evidence().nextSourceEpoch()));
  }

  /** The source does not matter while all lineages in question have the copy's whole log. */
  private boolean differsFromLaterLineages(ReplicaRecord copy) {
    List<Lineage> later = data.lineages().after(copy.lineage());
    return copy.lineage() != 0
        && later.stream()
            .anyMatch(
                each -> data.lineages().sharedOffset(copy, each.epoch()).orElse(0) < copy.offset());
  }
}
