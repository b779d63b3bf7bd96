package io.baton.coordinator.state.model;

import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.spec.StateLimits;
import io.baton.files.internal.fitness.Condition;
import io.baton.files.internal.fitness.Condition.Source;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the extent of a group's retained history, from feature level 2 on. The retained history
 * records which member was active and why, and what operators did, and it survives the compaction
 * of the cluster's recent events.
 *
 * <p>Events are counted in pages. Each {@link HistoryLane} has its own pages, and discards its
 * oldest page when it has too many or when that page expires. The events themselves are not part of
 * the state.
 *
 * @param group the group, which may have been removed, or empty for the cluster itself
 * @param pages at least one page, in the order of their first events
 * @param day the day, counted from 1970 in UTC, to which {@code jobProblems} refers
 * @param jobProblems a hash of each problem that {@link HistoryLane#JOB_PROBLEMS} got on that day
 */
public record HistoryRetention(String group, List<Page> pages, long day, List<Long> jobProblems)
    implements Entity {
  private static final Set<HistoryEvent.Type> NOT_RETAINED =
      EnumSet.of(
          HistoryEvent.Type.SESSION_OPENED,
          HistoryEvent.Type.SESSION_SUPERSEDED,
          HistoryEvent.Type.SESSION_ENDED,
          HistoryEvent.Type.READINESS_CHANGED,
          HistoryEvent.Type.OBSTACLE_CHANGED,
          HistoryEvent.Type.LEASE_CONFIRMED,
          HistoryEvent.Type.RELEASE_PROGRESSED,
          HistoryEvent.Type.TTL_SETTLED,
          HistoryEvent.Type.WAIT_PASSED,
          HistoryEvent.Type.PEERS_OFFERED,
          HistoryEvent.Type.PEERS_ACKNOWLEDGED,
          HistoryEvent.Type.PEER_SUCCEEDED,
          HistoryEvent.Type.CLAIM_RULED_OUT,
          HistoryEvent.Type.PROMISES_ENDED,
          HistoryEvent.Type.RELEASE_REQUESTS_ENABLED,
          HistoryEvent.Type.HISTORY_FORGOTTEN);

  public HistoryRetention {
    pages = List.copyOf(pages);
    jobProblems = List.copyOf(jobProblems);
  }

  /** Creates the extent of a history without job problems. */
  public HistoryRetention(String group, List<Page> pages) {
    this(group, pages, 0, List.of());
  }

  /**
   * A run of events that are discarded together.
   *
   * @param revision the revision of the first event
   * @param lastMillis the leader's wall-clock time of the last event
   */
  public record Page(long revision, int events, long lastMillis, HistoryLane lane) {}

  /**
   * Returns whether an event belongs to the retained history. A sharded group moves hundreds of
   * slots at a time, so only the first slot event of each failover is retained, whether the
   * failover was performed or withheld.
   *
   * @param group the event's group, before the event is applied
   */
  public static boolean isRetained(HistoryEvent event, @Nullable Group group) {
    if (group == null || !group.info().spec().mode().isSharded()) {
      return !NOT_RETAINED.contains(event.type());
    }
    return switch (event.type()) {
      case LEASE_GRANTED -> beginsFailover(group, event.slot());
      case FAILOVER_WITHHELD ->
          group.slots().values().stream()
              .filter(slot -> slot.withheldRevision() != 0)
              .noneMatch(slot -> holder(slot).equals(event.details().get("previous")));
      case LEASE_STARTED,
          LEASE_RELEASE_REQUESTED,
          LEASE_RELEASE_OVERDUE,
          LEASE_REVOKED,
          LEASE_ENDED ->
          false;
      case LEASE_RELEASE_ABORTED -> !event.details().containsKey("queued");
      default -> !NOT_RETAINED.contains(event.type());
    };
  }

  /**
   * Returns whether a member has the evidence of hung work. No revocation repeats it if there is no
   * successor. A note on unusual silence does not count.
   */
  public static boolean reportsHang(Member member) {
    return member.conditions().stream()
        .filter(each -> each.source() != Source.SILENCE && each.source() != Source.STOP)
        .anyMatch(each -> each.kind() == Condition.Kind.HUNG);
  }

  /** Returns the slot's current or last holder, or an empty string if there is none. */
  private static String holder(Slot slot) {
    Lease lease = slot.lease();
    Slot.Handover handover = slot.handover();
    return lease != null ? lease.member() : handover != null ? handover.from() : "";
  }

  private static boolean beginsFailover(Group group, int index) {
    Slot slot = group.slots().get(index);
    Slot.Handover handover = slot == null ? null : slot.handover();
    return slot != null
        && handover != null
        && slot.countsAsFailover()
        && !group.info().operating().hasCounted(handover.session(), handover.epoch());
  }

  /**
   * Returns the lane of an event from feature level 4 on.
   *
   * @param before the group's retained history, or null if there is none yet
   */
  public static HistoryLane laneOf(
      HistoryEvent event, @Nullable Group group, @Nullable HistoryRetention before) {
    HistoryLane lane = HistoryLane.of(event.type());
    Member member = group == null ? null : group.member(event.member());
    if (lane == HistoryLane.LEASES && member != null && member.trackRecord().isLooping()) {
      return HistoryLane.CRASH_LOOPS;
    }
    if (lane != HistoryLane.JOB_PROBLEMS || before == null || before.day != dayOf(event)) {
      return lane;
    }
    return before.jobProblems.contains(problemOf(event))
            || before.jobProblems.size() >= StateLimits.JOB_PROBLEMS_PER_DAY
        ? HistoryLane.REPEATED_JOB_PROBLEMS
        : lane;
  }

  private static long dayOf(HistoryEvent event) {
    return event.atMillis() / StateLimits.DAY_MILLIS;
  }

  /** A collision only makes a problem count as a repetition. */
  private static long problemOf(HistoryEvent event) {
    return (event.type().name() + " " + event.details().get("job")).hashCode();
  }

  /** Starts a retained history with its first event. */
  public static HistoryRetention begin(HistoryEvent event) {
    return new HistoryRetention(event.group(), List.of()).add(event);
  }

  /**
   * Returns a copy with one more event. The oldest page of the event's lane is dropped if the lane
   * would have too many pages.
   */
  public HistoryRetention add(HistoryEvent event) {
    List<Page> next = new ArrayList<>(pages);
    int index = pages.size() - 1;
    while (index >= 0 && pages.get(index).lane() != event.lane()) {
      index--;
    }
    Page last = index < 0 ? null : pages.get(index);
    if (last != null && last.events() < StateLimits.EVENTS_PER_PAGE) {
      next.set(index, new Page(last.revision(), last.events() + 1, event.atMillis(), event.lane()));
    } else {
      List<Page> lane = pagesOf(event.lane());
      next.add(new Page(event.revision(), 1, event.atMillis(), event.lane()));
      if (lane.size() >= StateLimits.PAGES_KEPT) {
        next.remove(lane.get(0));
      }
    }
    if (event.lane() != HistoryLane.JOB_PROBLEMS) {
      return new HistoryRetention(group, next, day, jobProblems);
    }
    List<Long> problems = new ArrayList<>(day == dayOf(event) ? jobProblems : List.of());
    problems.add(problemOf(event));
    return new HistoryRetention(group, next, dayOf(event), problems);
  }

  private List<Page> pagesOf(HistoryLane lane) {
    return pages.stream().filter(page -> page.lane() == lane).toList();
  }

  /** Returns a copy without the page that begins at a revision, or null if no page would remain. */
  public @Nullable HistoryRetention withoutPage(long revision) {
    List<Page> rest = pages.stream().filter(page -> page.revision() != revision).toList();
    return rest.isEmpty() ? null : new HistoryRetention(group, rest, day, jobProblems);
  }

  /** Returns the page that begins with the oldest event. */
  public Page oldest() {
    return pages.get(0);
  }

  /** Returns the oldest page of each lane. Only these can be discarded. */
  public List<Page> oldestOfEachLane() {
    Set<HistoryLane> seen = EnumSet.noneOf(HistoryLane.class);
    return pages.stream().filter(page -> seen.add(page.lane())).toList();
  }

  /**
   * Returns the time of the last general event, such as the group's removal, or 0 if none is left.
   */
  public long lastGeneralMillis() {
    List<Page> general = pagesOf(HistoryLane.GENERAL);
    return general.isEmpty() ? 0 : general.get(general.size() - 1).lastMillis();
  }

  /**
   * Returns the revision from which the events of a lane are retained, or {@link Long#MAX_VALUE} if
   * none are.
   *
   * @param retention a group's retained history, or null if it has none
   */
  public static long firstRevision(@Nullable HistoryRetention retention, HistoryLane lane) {
    for (Page page : retention == null ? List.<Page>of() : retention.pages) {
      if (page.lane() == lane) {
        return page.revision();
      }
    }
    return Long.MAX_VALUE;
  }

  @Override
  public Key key() {
    return keyOf(group);
  }

  /**
   * Returns the key of a group's retained history, or of the cluster's if {@code group} is empty.
   */
  public static Key keyOf(String group) {
    return new Key(Kind.CHRONICLE, group, "", 0);
  }
}
