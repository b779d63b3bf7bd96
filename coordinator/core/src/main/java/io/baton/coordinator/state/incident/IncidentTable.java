package io.baton.coordinator.state.incident;

import io.baton.coordinator.state.model.Entity;
import io.baton.coordinator.state.model.IndexedMap;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SequencedCollection;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the incidents of all groups. Planned handovers have limits of their own, so that they never
 * displace a failure. An incident that has not ended is always kept.
 */
public final class IncidentTable {
  public static final Comparator<Incident> OLDEST_FIRST =
      Comparator.comparingLong(Incident::id).thenComparing(Incident::group);

  /** The incidents of one kind that have ended, and how many of them are kept. */
  private record Ended(boolean planned, NavigableSet<Incident> all, int keptPerGroup, int kept) {}

  private final Ended failures = new Ended(false, new TreeSet<>(OLDEST_FIRST), 50, 10_000);
  private final Ended handovers = new Ended(true, new TreeSet<>(OLDEST_FIRST), 20, 5_000);
  private final IndexedMap<String, TreeMap<Long, Incident>> byGroup = new IndexedMap<>();
  private Availability availability = Availability.NONE;

  public Availability availability() {
    return availability;
  }

  public void put(Availability next) {
    availability = next;
  }

  /** Returns all incidents in the order of their keys. */
  public Stream<Incident> all() {
    return byGroup.sorted().values().stream().flatMap(each -> each.values().stream());
  }

  /** Returns a group's incidents, newest first. */
  public SequencedCollection<Incident> of(String group) {
    TreeMap<Long, Incident> own = byGroup.get(group);
    return own == null
        ? List.of()
        : Collections.unmodifiableSequencedCollection(own.sequencedValues().reversed());
  }

  /** Returns the time up to which an incident that has not ended is counted. */
  public long nowMillis() {
    return availability.lastRoundMillis();
  }

  /** Returns a group's latest incident that was not planned. One that goes on comes first. */
  public Optional<Incident> latestFailure(String group) {
    return of(group).stream()
        .filter(each -> !each.isPlanned(nowMillis()))
        .reduce((newer, older) -> older.gap().isOpen() && !newer.gap().isOpen() ? older : newer);
  }

  public @Nullable Incident get(Entity.Key key) {
    TreeMap<Long, Incident> own = byGroup.get(key.name());
    return own == null ? null : own.get(key.number());
  }

  /** Returns the incident in which a slot is down now, or null. */
  @Nullable Incident openFor(String group, int slot) {
    for (Incident incident : of(group)) {
      if (incident.downSlots().testBit(slot)) {
        return incident;
      }
    }
    return null;
  }

  long nextId(String group, long revision) {
    return of(group).isEmpty() ? revision : Math.max(revision, of(group).getFirst().id() + 1);
  }

  public void put(Incident incident) {
    TreeMap<Long, Incident> own = byGroup.get(incident.group());
    if (own == null) {
      own = new TreeMap<>();
      byGroup.put(incident.group(), own);
    }
    Incident before = own.put(incident.id(), incident);
    if (before != null) {
      kindOf(before).all().remove(before);
    }
    if (!incident.gap().isOpen()) {
      kindOf(incident).all().add(incident);
    }
  }

  void remove(Incident incident) {
    kindOf(incident).all().remove(incident);
    TreeMap<Long, Incident> own = byGroup.get(incident.group());
    if (own != null && own.remove(incident.id()) != null && own.isEmpty()) {
      byGroup.remove(incident.group());
    }
  }

  /** Returns the incident that must go now that the given one has ended, or null. */
  @Nullable Incident displacedBy(Incident ended) {
    Ended kind = kindOf(ended);
    int count = 0;
    for (Incident each : of(ended.group())) {
      if (!each.gap().isOpen()
          && each.isPlanned(0) == kind.planned()
          && ++count > kind.keptPerGroup()) {
        return each;
      }
    }
    return kind.all().size() > kind.kept() ? kind.all().getFirst() : null;
  }

  private Ended kindOf(Incident incident) {
    return incident.isPlanned(0) ? handovers : failures;
  }
}
