package io.baton.coordinator.state.model;

import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.spec.StateLimits;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How far back a group's lasting history reaches, from feature level 2 on: who was active and why,
 * and what operators did, which outlives the newest events of the whole cluster. It is kept in
 * pages, and forgotten page by page, the oldest first: where there are too many, or where one is
 * too old. The events themselves are not in the state.
 *
 * @param group empty: of the cluster itself; it may be a group that is gone
 * @param pages at least one, the oldest first
 */
public record HistoryRetention(String group, List<Page> pages) implements Entity {
  private static final Set<HistoryEvent.Type> PASSING =
      EnumSet.of(
          HistoryEvent.Type.SESSION_OPENED,
          HistoryEvent.Type.SESSION_SUPERSEDED,
          HistoryEvent.Type.SESSION_ENDED,
          HistoryEvent.Type.READINESS_CHANGED,
          HistoryEvent.Type.TTL_SETTLED,
          HistoryEvent.Type.WAIT_PASSED,
          HistoryEvent.Type.PEERS_OFFERED,
          HistoryEvent.Type.PEERS_ACKNOWLEDGED,
          HistoryEvent.Type.PEER_SUCCEEDED,
          HistoryEvent.Type.RELEASE_REQUESTS_ENABLED,
          HistoryEvent.Type.HISTORY_FORGOTTEN);

  public HistoryRetention {
    pages = List.copyOf(pages);
  }

  /**
   * Events that are forgotten together.
   *
   * @param revision of the first
   * @param lastMillis when the last one happened, by a leader's wall clock
   */
  public record Page(long revision, int events, long lastMillis) {}

  /**
   * Whether an event outlives the newest ones. A group's slots that are shared out come and go in
   * hundreds: of these only the first of a failover lasts, done or withheld.
   *
   * @param group as it is before the event
   */
  public static boolean lasts(HistoryEvent event, @Nullable Group group) {
    if (group == null || !group.info().spec().mode().sharesOut()) {
      return !PASSING.contains(event.type());
    }
    return switch (event.type()) {
      case LEASE_GRANTED -> beginsFailover(group, event.slot());
      case FAILOVER_WITHHELD ->
          group.slots().values().stream()
              .filter(slot -> slot.withheldRevision() != 0)
              .noneMatch(slot -> holder(slot).equals(event.details().get("previous")));
      case LEASE_STARTED, LEASE_RELEASE_REQUESTED, LEASE_REVOKED, LEASE_ENDED -> false;
      case LEASE_RELEASE_ABORTED -> !event.details().containsKey("queued");
      default -> !PASSING.contains(event.type());
    };
  }

  /** Who has it, or had it last. */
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

  /** The first event of a chronicle. */
  public static HistoryRetention begin(HistoryEvent event) {
    return new HistoryRetention(
        event.group(), List.of(new Page(event.revision(), 1, event.atMillis())));
  }

  /** With one event more, and without the oldest page where that makes too many. */
  public HistoryRetention add(HistoryEvent event) {
    List<Page> next = new ArrayList<>(pages);
    Page last = next.get(next.size() - 1);
    if (last.events() < StateLimits.EVENTS_A_PAGE) {
      next.set(next.size() - 1, new Page(last.revision(), last.events() + 1, event.atMillis()));
    } else {
      next.add(new Page(event.revision(), 1, event.atMillis()));
    }
    return new HistoryRetention(
        group, next.subList(Math.max(0, next.size() - StateLimits.PAGES_KEPT), next.size()));
  }

  /** Without its oldest page; null: nothing is left. */
  public @Nullable HistoryRetention forget() {
    return pages.size() == 1 ? null : new HistoryRetention(group, pages.subList(1, pages.size()));
  }

  /** The oldest page. */
  public Page oldest() {
    return pages.get(0);
  }

  /** The page that the next event comes to, unless it is full. */
  public Page newest() {
    return pages.get(pages.size() - 1);
  }

  @Override
  public Key key() {
    return keyOf(group);
  }

  /** The key of a group's lasting history, or of the cluster's (""). */
  public static Key keyOf(String group) {
    return new Key(Kind.CHRONICLE, group, "", 0);
  }
}
