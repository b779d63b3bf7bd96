package io.baton.coordinator.service;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.model.GroupInfo;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.MemberRecord;
import io.baton.coordinator.state.model.Slot;
import io.baton.coordinator.state.policy.ClaimRules;
import io.baton.coordinator.state.policy.PlacementExplanation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A group watch client that assembles the updates it receives into complete views. Tests limit how
 * many updates it accepts by setting {@link #capacity}.
 */
public final class GroupViewReader implements CoordinatorApi.GroupSink {
  /** The attributes of the group itself. A view has no outline if the group does not exist. */
  public record Outline(long created, long spec, boolean deleting) {
    static @Nullable Outline of(@Nullable GroupInfo info) {
      return info == null
          ? null
          : new Outline(info.createdRevision(), info.specRevision(), info.deleting());
    }
  }

  /** A complete view of a group at one revision. */
  public record View(
      long revision,
      @Nullable Outline outline,
      Map<Integer, Lease> actives,
      Map<String, GroupViewUpdate.MemberEntry> members) {
    public Lease active(int slot) {
      return Objects.requireNonNull(actives.get(slot));
    }

    public GroupViewUpdate.MemberEntry member(String id) {
      return Objects.requireNonNull(members.get(id));
    }

    public static View of(ClusterState state, String name) {
      Group group = state.group(name);
      Map<Integer, Lease> actives = new TreeMap<>();
      Map<String, GroupViewUpdate.MemberEntry> members = new TreeMap<>();
      if (group != null) {
        for (Slot slot : group.slots().values()) {
          Lease lease = slot.lease();
          if (lease != null) {
            actives.put(slot.index(), withoutPin(lease));
          }
        }
        List<Member> shown = new ArrayList<>(group.members().values());
        // A holder whose lease may be claimed can still be working, so it stays in the view.
        Lease claimable = ClaimRules.expiredLease(state, name);
        if (claimable != null) {
          actives.put(claimable.slot(), withoutPin(claimable));
          group.formerMembers().stream()
              .filter(gone -> gone.joinRevision() == claimable.joinRevision())
              .forEach(shown::add);
        }
        for (Member member : shown) {
          members.put(
              member.id(),
              new GroupViewUpdate.MemberEntry(
                  visible(member), PlacementExplanation.isDrained(state, group, member)));
        }
      }
      Outline outline = Outline.of(group == null ? null : group.info());
      return new View(state.revision(), outline, actives, members);
    }
  }

  /**
   * Returns the member without the fields that a watch omits: when its readiness changed, when it
   * last gave up a lease, and whether it failed.
   */
  private static Member visible(Member member) {
    return new Member(
        member.group(),
        member.id(),
        member.session(),
        member.incarnation(),
        member.directory(),
        member.joinRevision(),
        member.address(),
        member.metadata(),
        member.site(),
        member.readiness(),
        member.readinessDetail(),
        0,
        0,
        false,
        member.gone(),
        false,
        null,
        0,
        null,
        MemberRecord.NONE);
  }

  public final List<GroupViewUpdate> updates = new ArrayList<>();
  public final List<View> views = new ArrayList<>();
  public final List<GroupViewUpdate.Bookmark> bookmarks = new ArrayList<>();
  public final List<Long> compacted = new ArrayList<>();
  public final List<RequestFailure> refused = new ArrayList<>();
  public int capacity = Integer.MAX_VALUE;
  private final Map<Integer, Lease> actives = new TreeMap<>();
  private final Map<String, GroupViewUpdate.MemberEntry> members = new TreeMap<>();
  private @Nullable Outline outline;

  /** Returns a reader that resumes from the last complete view of another reader. */
  public static GroupViewReader resumingFrom(GroupViewReader before) {
    GroupViewReader reader = new GroupViewReader();
    before.views.stream().reduce((a, b) -> b).ifPresent(reader::adopt);
    return reader;
  }

  private void adopt(View last) {
    actives.putAll(last.actives());
    members.putAll(last.members());
    outline = last.outline();
    views.add(last);
  }

  @Override
  public boolean isReady() {
    return capacity > 0;
  }

  @Override
  public void deliver(GroupViewUpdate next) {
    if (!compacted.isEmpty()) {
      throw new AssertionError("delivered after COMPACTED");
    }
    capacity--;
    updates.add(next);
    boolean more = false;
    if (next instanceof GroupViewUpdate.Snapshot snapshot) {
      more = snapshot.more();
      resetIf(snapshot.begins());
      merge(snapshot.contents());
    } else if (next instanceof GroupViewUpdate.Update changes) {
      more = changes.more();
      resetIf(changes.deleted());
      merge(changes.contents());
      changes.freeSlots().forEach(actives::remove);
      changes.goneMembers().forEach(members::remove);
    } else if (next instanceof GroupViewUpdate.Bookmark bookmark) {
      bookmarks.add(bookmark);
    }
    if (!more) {
      views.add(new View(next.revision(), outline, new TreeMap<>(actives), new TreeMap<>(members)));
    }
  }

  private void resetIf(boolean reset) {
    if (reset) {
      actives.clear();
      members.clear();
      outline = null;
    }
  }

  private void merge(GroupViewUpdate.Contents contents) {
    if (contents.group() != null) {
      outline = Outline.of(contents.group());
    }
    contents.actives().forEach(lease -> actives.put(lease.slot(), withoutPin(lease)));
    contents
        .members()
        .forEach(m ->
            members.put(
                m.member().id(),
                new GroupViewUpdate.MemberEntry(visible(m.member()), m.drained())));
  }

  public View latest() {
    return views.get(views.size() - 1);
  }

  @Override
  public void compacted(long compactedRevision) {
    compacted.add(compactedRevision);
  }

  @Override
  public void refuse(RequestFailure why) {
    refused.add(why);
  }

  /** A watch does not carry an abort's pin, which is removed without an event for its slot. */
  private static Lease withoutPin(Lease lease) {
    return new Lease(
        lease.group(),
        lease.slot(),
        lease.member(),
        lease.session(),
        lease.joinRevision(),
        lease.epoch(),
        lease.grantedAtMillis(),
        lease.ordered(),
        lease.started(),
        lease.revocation(),
        lease.release(),
        lease.withdrawn(),
        0,
        false);
  }
}
