package io.baton.coordinator.rpc.codec;

import io.baton.coordinator.service.session.ToAgent;
import io.baton.files.internal.MetadataKeys;
import io.baton.proto.v1.ActiveMember;
import io.baton.proto.v1.GroupView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the views of a group's holders for session streams. The members of a group get the same
 * list one after another, so the last result is kept, and a view is encoded once for all of them.
 * Owned by the core thread.
 */
public final class HolderViewCodec {
  /** The maximum size of a view: half of the largest message that an agent accepts. */
  static final int MAX_VIEW_BYTES = 8 << 20;

  private final LastResult complete = new LastResult();
  private final LastResult changes = new LastResult();

  /** Compares the lists by identity, because comparing their elements would take too long. */
  private static final class LastResult {
    private @Nullable List<ToAgent.Active> base;
    private @Nullable List<ToAgent.Active> active;
    private GroupView encoded = GroupView.getDefaultInstance();
  }

  /**
   * Encodes a view.
   *
   * @param base the holders that the agent already has, or null to encode all of them
   */
  @SuppressWarnings("ReferenceEquality")
  public GroupView encode(ToAgent.GroupView view, @Nullable List<ToAgent.Active> base) {
    LastResult last = base == null ? complete : changes;
    if (last.active != view.active() || last.base != base) {
      last.encoded = base == null ? withinLimit(view.active()) : difference(base, view.active());
      last.active = view.active();
      last.base = base;
    }
    return last.encoded.toBuilder()
        .setSession(view.session())
        .setRevision(view.revision())
        .setGroup(view.group())
        .setSlots(view.slots())
        .build();
  }

  private static GroupView difference(List<ToAgent.Active> before, List<ToAgent.Active> after) {
    Map<Integer, ToAgent.Active> unmatched = new TreeMap<>();
    before.forEach(holder -> unmatched.put(holder.slot(), holder));
    List<ToAgent.Active> changed = new ArrayList<>();
    for (ToAgent.Active holder : after) {
      if (!holder.equals(unmatched.remove(holder.slot()))) {
        changed.add(holder);
      }
    }
    return withinLimit(changed).toBuilder()
        .setOnlyChanges(true)
        .addAllFreeSlots(unmatched.keySet())
        .build();
  }

  /** If the holders are too large, omits their metadata first, and then their addresses too. */
  private static GroupView withinLimit(List<ToAgent.Active> holders) {
    GroupView all = encode(holders, true, true);
    if (all.getSerializedSize() <= MAX_VIEW_BYTES) {
      return all;
    }
    GroupView addresses = encode(holders, true, false);
    return addresses.getSerializedSize() <= MAX_VIEW_BYTES
        ? addresses
        : encode(holders, false, false);
  }

  private static GroupView encode(
      List<ToAgent.Active> holders, boolean withAddresses, boolean withMetadata) {
    GroupView.Builder wire = GroupView.newBuilder();
    for (ToAgent.Active active : holders) {
      ActiveMember.Builder member =
          ActiveMember.newBuilder()
              .setSlot(active.slot())
              .setEpoch(active.epoch())
              .setMember(active.member())
              .setStarted(active.started());
      if (withAddresses) {
        member.setAddress(active.address());
      }
      if (withMetadata) {
        member.putAllMetadata(MetadataKeys.withoutSupported(active.metadata()));
      }
      wire.addActive(member);
    }
    return wire.build();
  }
}
