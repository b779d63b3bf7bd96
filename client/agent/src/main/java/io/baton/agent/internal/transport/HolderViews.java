package io.baton.agent.internal.transport;

import io.baton.agent.ActiveMember;
import io.baton.agent.internal.grpc.InboundCodec;
import io.baton.agent.internal.protocol.InboundMessage;
import io.baton.proto.v1.CoordinatorMessage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the messages of one session stream, and completes the views that list only the changes of
 * a group's holders. Not thread-safe.
 */
public final class HolderViews {
  private static final Comparator<ActiveMember> BY_SLOT =
      Comparator.comparingInt(ActiveMember::slot);

  private final Map<String, List<ActiveMember>> latest = new HashMap<>();

  /** Returns the message, or null if this version does not know its type. */
  public @Nullable InboundMessage decode(CoordinatorMessage wire) {
    InboundMessage message = InboundCodec.message(wire);
    if (wire.getAssignment().getMembershipEnded()) {
      latest.remove(wire.getAssignment().getGroup());
    }
    if (!(message instanceof InboundMessage.GroupView view)) {
      return message;
    }
    InboundMessage.GroupView complete =
        wire.getGroupView().getOnlyChanges()
            ? merge(view, Set.copyOf(wire.getGroupView().getFreeSlotsList()))
            : view;
    latest.put(view.group(), complete.active());
    return complete;
  }

  private InboundMessage.GroupView merge(InboundMessage.GroupView changes, Set<Integer> free) {
    List<ActiveMember> holders = new ArrayList<>(latest.getOrDefault(changes.group(), List.of()));
    if (!free.isEmpty()) {
      holders.removeIf(holder -> free.contains(holder.slot()));
    }
    for (ActiveMember holder : changes.active()) {
      int index = Collections.binarySearch(holders, holder, BY_SLOT);
      if (index < 0) {
        holders.add(-index - 1, holder);
      } else {
        holders.set(index, holder);
      }
    }
    return new InboundMessage.GroupView(
        changes.session(), changes.revision(), changes.group(), changes.slots(), holders);
  }
}
