package io.baton.coordinator.state.model;

import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.spec.StateLimits;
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
 * <p>Events are counted in pages. The oldest page is discarded when there are too many pages or
 * when it expires. The events themselves are not part of the state.
 *
 * @param group the group, which may have been removed, or empty for the cluster itself
 * @param pages at least one page, oldest first
 */
public record HistoryRetention(String group, List<Page> pages) implements Entity {
  private static final Set<HistoryEvent.Type> NOT_RETAINED =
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
   * A run of events that are discarded together.
   *
   * @param revision the revision of the first event
   * @param lastMillis the leader's wall-clock time of the last event
   */
  public record Page(long revision, int events, long lastMillis) {}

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
      case LEASE_STARTED, LEASE_RELEASE_REQUESTED, LEASE_REVOKED, LEASE_ENDED -> false;
      case LEASE_RELEASE_ABORTED -> !event.details().containsKey("queued");
      default -> !NOT_RETAINED.contains(event.type());
    };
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

  /** Starts a retained history with its first event. */
  public static HistoryRetention begin(HistoryEvent event) {
    return new HistoryRetention(
        event.group(), List.of(new Page(event.revision(), 1, event.atMillis())));
  }

  /**
   * Returns a copy with one more event. The oldest page is dropped if there would be too many
   * pages.
   */
  public HistoryRetention add(HistoryEvent event) {
    List<Page> next = new ArrayList<>(pages);
    Page last = next.get(next.size() - 1);
    if (last.events() < StateLimits.EVENTS_PER_PAGE) {
      next.set(next.size() - 1, new Page(last.revision(), last.events() + 1, event.atMillis()));
    } else {
      next.add(new Page(event.revision(), 1, event.atMillis()));
    }
    return new HistoryRetention(
        group, next.subList(Math.max(0, next.size() - StateLimits.PAGES_KEPT), next.size()));
  }

  /** Returns a copy without the oldest page, or null if no page would remain. */
  public @Nullable HistoryRetention withoutOldestPage() {
    return pages.size() == 1 ? null : new HistoryRetention(group, pages.subList(1, pages.size()));
  }

  /** Returns the oldest page. */
  public Page oldest() {
    return pages.get(0);
  }

  /** Returns the newest page, which receives the next event unless it is full. */
  public Page newest() {
    return pages.get(pages.size() - 1);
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
