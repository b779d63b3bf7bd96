package io.baton.coordinator.state.search;

import io.baton.coordinator.state.model.GracefulRelease;
import io.baton.coordinator.state.model.MemberReadiness;
import java.util.Objects;

/**
 * Models planned handovers: switchovers, drains and failback, with their deadlines, and forced or
 * aborted by an operator. It checks the promises of {@link LeaseModel} as well. Member {@code c}
 * has an agent that does not handle release requests.
 */
@SuppressWarnings("ReferenceEquality") // Members are compared by identity.
final class HandoverModel extends LeaseModel {
  /** Whether the round that is being observed may revoke the lease of a healthy holder. */
  private transient boolean forced;

  private transient boolean overdue;

  HandoverModel(String options, Bounds bounds) {
    super(options, bounds);
  }

  @Override
  String name() {
    return "handovers [" + options + "]";
  }

  @Override
  boolean handlesReleaseRequests(Node node) {
    return !node.id.equals("c");
  }

  // ------------------------------------------------------------------ steps

  @Override
  void offerMemberSteps(Node node) {
    if (node.joined) {
      offerFault(node.id, "is cut off for one TTL", () -> expire(node));
    } else {
      offer(node.id, "returns", () -> join(node));
    }
  }

  @Override
  void offerOperatorSteps(SlotView slot) {
    if (slot.phase == Phase.FREE || slot.revoked) {
      return;
    }
    Node holder = node(slot.member);
    if (slot.asked) {
      offerCommand("force-handover g", () -> forced = true, () -> forced = false);
      offerCommand("abort-handover g", () -> slot.pinned = true, () -> expectKept(slot));
    } else {
      for (Node target : nodes) {
        if (target != holder) {
          offerCommand("switchover g to=" + target.id, () -> order(slot));
        }
      }
    }
    if (holder.drained) {
      offerCommand("undrain g " + holder.id, () -> setDrained(slot, false));
    }
    if (!holder.drained || slot.pinned) {
      offerCommand("drain g " + holder.id, () -> setDrained(slot, true));
    }
  }

  private void setDrained(SlotView slot, boolean drained) {
    node(slot.member).drained = drained;
    slot.pinned = false;
  }

  private void order(SlotView slot) {
    ordered = true;
    slot.pinned = false;
  }

  @Override
  void offerHolderSteps(SlotView slot) {
    super.offerHolderSteps(slot);
    if (slot.revoked) {
      return;
    }
    if (slot.asked && slot.phase == Phase.ACTIVE) {
      offer(slot.member, "enters onPassive", () -> slot.phase = Phase.STOPPING);
    }
    if (slot.asked) {
      offer("demote-deadline", "has passed", () -> passDeadline(slot));
      if (!options.contains("ON_DEMOTE_DEADLINE=2") && !isStalled(slot)) {
        offer("demote-deadline", "has passed, and the leader waits", () -> awaitStop(slot));
      }
    } else if (isStoppingAfterAbort(slot)) {
      offer(slot.member, "reports that it is still stopping", () -> reportStopping(slot));
      offer(slot.member, "is still stopping after another deadline", () -> passLastDeadline(slot));
    }
  }

  @Override
  void offerLateMessages(SlotView slot) {}

  private static boolean isStoppingAfterAbort(SlotView slot) {
    return slot.phase == Phase.STOPPING
        && slot.withdrawn
        && !(slot.asked || slot.revoked || slot.givenUp);
  }

  private void reportStopping(SlotView slot) {
    require(report("releasing", slot, slot.epoch));
  }

  private boolean isStalled(SlotView slot) {
    GracefulRelease release = Objects.requireNonNull(group().lease(slot.index)).pendingRelease();
    return release != null && release.isStalled();
  }

  /** A revocation in this step is reported as one that has not waited. */
  private void awaitStop(SlotView slot) {
    require("overdue g slot=" + slot.index);
    slot.pinned = !slot.asked;
  }

  /** The holder's agent interrupts its work only for a revocation. */
  private void passDeadline(SlotView slot) {
    if (isStalled(slot)) {
      return;
    }
    boolean aborts = options.contains("ON_DEMOTE_DEADLINE=2");
    slot.pinned = aborts;
    sendOverdue(slot);
    expect(aborts ? !slot.asked : slot.revoked, Violation.DEADLINE_IGNORED);
  }

  private void passLastDeadline(SlotView slot) {
    reportStopping(slot);
    sendOverdue(slot);
    expect(slot.revoked, Violation.DEADLINE_IGNORED);
  }

  private void sendOverdue(SlotView slot) {
    overdue = true;
    send("overdue g waits=0 slot=" + slot.index);
    overdue = false;
  }

  @Override
  boolean isOverdue() {
    return overdue;
  }

  @Override
  void stop(SlotView slot) {
    String holder = slot.member;
    boolean regains = isStoppingAfterAbort(slot);
    slot.pinned &= regains;
    super.stop(slot);
    String next = slot.phase == Phase.FREE ? "" : slot.member;
    expect(!regains || next.equals(holder), Violation.ABORT_LOSES_ROLE);
  }

  // ------------------------------------------------------------------ promises

  private void expectKept(SlotView slot) {
    expect(!slot.asked, Violation.ABORT_LOSES_ROLE);
  }

  @Override
  void endWork(String agent) {
    slots.stream().filter(slot -> slot.agent.equals(agent)).forEach(slot -> slot.pinned = false);
    super.endWork(agent);
  }

  @Override
  void onAsked(SlotView slot) {
    Node holder = node(slot.member);
    expect(handlesReleaseRequests(holder), Violation.MINIMAL_AGENT_ASKED);
    expect(!slot.pinned, Violation.ABORTED_MOVE_REPEATED);
    long othersActive =
        slots.stream().filter(s -> s != slot && s.phase != Phase.FREE && !s.revoked).count();
    expect(
        !holder.drained || hasCandidate() || othersActive >= group().info().spec().minActive(),
        Violation.DRAIN_WITHOUT_SUCCESSOR);
    slot.pinned = false;
    super.onAsked(slot);
  }

  @Override
  void onRevoked(SlotView slot) {
    Node holder = node(slot.member);
    boolean waits =
        slot.phase != Phase.STARTING
            && holder.readiness != MemberReadiness.UNHEALTHY
            && handlesReleaseRequests(holder);
    expect(!waits || forced || overdue || slot.givenUp, Violation.HANDOVER_DOES_NOT_WAIT);
    slot.pinned = false;
    super.onRevoked(slot);
  }

  private boolean hasCandidate() {
    return nodes.stream().anyMatch(this::isCandidate);
  }
}
