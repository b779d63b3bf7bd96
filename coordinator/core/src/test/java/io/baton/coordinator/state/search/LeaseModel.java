package io.baton.coordinator.state.search;

import static io.baton.coordinator.state.model.MemberReadiness.READY;
import static io.baton.coordinator.state.model.MemberReadiness.SYNCING;
import static io.baton.coordinator.state.model.MemberReadiness.UNHEALTHY;

import io.baton.coordinator.state.command.RoundResult;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.coordinator.state.model.PendingDelay;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Models leases under all faults of a member, and checks mutual exclusion, epochs, liveness, and
 * that no lease moves while that is left to an operator. It does not check which member is chosen.
 * A holder counts as working from its grant until it has stopped, has died, or has passed its
 * deadline.
 */
class LeaseModel extends Model<Node> {
  enum Phase {
    FREE,
    STARTING,
    ACTIVE,
    STOPPING
  }

  /** What the members and the operator know about a slot. */
  static final class SlotView extends Part {
    final int index;
    Phase phase = Phase.FREE;

    /** The current or the last holder. */
    String member = "";

    /** The holder's agent and epoch, while the slot is not free. */
    String agent = "";

    long epoch;

    /** Whether the holder has been asked to release its lease, or has lost it by a revocation. */
    boolean asked;

    boolean revoked;

    /** Whether the holder has said that it is stopping, or has been superseded. */
    boolean givenUp;

    /** Whether a handover has begun that was allowed to, and no successor has started yet. */
    boolean moving;

    /** Whether a request was withdrawn, and the holder has not been active since. */
    boolean withdrawn;

    /** Whether the lease ended without a reported stop, and lock-delay has not passed. */
    boolean delayed;

    /** For {@link HandoverModel}: whether an abort has ended automatic moves of this lease. */
    boolean pinned;

    SlotView(int index) {
      this.index = index;
    }
  }

  List<SlotView> slots = new ArrayList<>();
  private boolean paused;

  /** Whether the round that is being observed is an operator's command to move the first slot. */
  transient boolean ordered;

  LeaseModel(String options, Bounds bounds) {
    super(options, bounds, MEMBERS.stream().map(Node::new).toList());
    for (int i = 0; i < (options.contains("slots=2") ? 2 : 1); i++) {
      slots.add(new SlotView(i));
    }
  }

  @Override
  String name() {
    return "leases [" + options + "]";
  }

  @Override
  LeaseModel copy() {
    LeaseModel copy = (LeaseModel) super.copy();
    copy.slots = copyAll(slots);
    return copy;
  }

  @Override
  void setUp() {
    require(("create g set.GATHER=0 " + options).strip());
    nodes.forEach(this::join);
    slots.stream().filter(slot -> slot.phase == Phase.STARTING).forEach(this::start);
  }

  // ------------------------------------------------------------------ steps

  @Override
  final void offerSteps() {
    for (SlotView slot : slots) {
      if (slot.phase != Phase.FREE) {
        offerHolderSteps(slot);
      }
    }
    for (Node node : nodes) {
      if (node.joined && node.readiness != READY) {
        offer(node.id, "is ready again", () -> setReadiness(node, READY));
      } else if (node.joined) {
        offerFault(node.id, "fails a health check", () -> setReadiness(node, UNHEALTHY));
      }
      offerMemberSteps(node);
    }
    state().pendingDelays().forEach(this::offerTimer);
    offerCommand(paused ? "resume g" : "pause g", () -> paused = !paused);
    offerOperatorSteps(slots.get(0));
  }

  void offerMemberSteps(Node node) {
    offerProcessSteps(node);
  }

  void offerOperatorSteps(SlotView slot) {
    if (slot.phase != Phase.FREE) {
      offerCommand("switchover g", () -> ordered = true);
      offerCommand("revoke g", () -> ordered = true);
      offerDrain(node(slot.member));
    }
    offerCommand(
        "failover g",
        () -> {
          ordered = true;
          slot.moving = true;
        });
  }

  void offerHolderSteps(SlotView slot) {
    Node node = node(slot.member);
    if (slot.revoked) {
      offer(slot.member, "has not reported a stop within one TTL", () -> force(slot));
    }
    if (!node.agent.equals(slot.agent)) {
      offer(slot.member, "has had its earlier session expire", () -> expireSuperseded(slot.agent));
      return;
    }
    if (slot.phase == Phase.STARTING) {
      offer(slot.member, "has started", () -> start(slot));
    }
    if (slot.asked || slot.revoked || slot.phase == Phase.STOPPING) {
      offer(slot.member, "has stopped", () -> stop(slot));
    }
    if (slot.phase != Phase.STOPPING && !slot.revoked) {
      offerFault(slot.member, "fails, and begins to stop", () -> lapse(slot));
    }
    if (slot.phase == Phase.ACTIVE && !slot.revoked) {
      offerFault(slot.member, "resigns", () -> resign(slot));
    }
    offerLateMessages(slot);
  }

  void offerLateMessages(SlotView slot) {
    offerOvertakenExpiry(node(slot.member));
    offer(
        slot.member,
        "repeats the stop report of an earlier epoch",
        () -> send(report("stopped", slot, slot.epoch - 1)));
  }

  private void offerTimer(PendingDelay delay) {
    if (delay.kind() != PendingDelay.Kind.RELEASE) {
      offer(
          delay.kind().name(),
          "has passed",
          () -> {
            if (delay.kind() == PendingDelay.Kind.LOCK_DELAY) {
              slots.get((int) delay.number()).delayed = false;
            }
            require("over g " + delay.kind() + " number=" + delay.number());
          });
    }
  }

  private void setReadiness(Node node, MemberReadiness readiness) {
    node.readiness = readiness;
    require("ready " + node.agent + " g " + readiness);
  }

  private void start(SlotView slot) {
    slot.phase = Phase.ACTIVE;
    if (!slot.revoked) {
      slot.moving = false;
      slot.withdrawn = false;
    }
    require(report("started", slot, slot.epoch));
  }

  void stop(SlotView slot) {
    String line = report("stopped", slot, slot.epoch);
    free(slot, false);
    require(line);
  }

  private void lapse(SlotView slot) {
    String cause = slot.phase == Phase.STARTING ? "PROMOTION_FAILED" : "LAPSED";
    slot.phase = Phase.STOPPING;
    slot.givenUp = true;
    require(report("lapsed", slot, slot.epoch) + " because=" + cause);
  }

  private void resign(SlotView slot) {
    slot.phase = Phase.STOPPING;
    slot.givenUp = true;
    require(report("releasing", slot, slot.epoch) + " because=RESIGNED");
    setReadiness(node(slot.member), SYNCING);
  }

  private void force(SlotView slot) {
    free(slot, true);
    require("force g slot=" + slot.index);
  }

  private void expireSuperseded(String agent) {
    endWork(agent);
    require("expire " + agent + " g");
  }

  static String report(String verb, SlotView slot, long epoch) {
    return verb + " " + slot.agent + " g slot=" + slot.index + " epoch=" + epoch;
  }

  @Override
  void endWork(String agent) {
    slots.stream().filter(slot -> slot.agent.equals(agent)).forEach(slot -> free(slot, true));
  }

  @Override
  void onSuperseded(String agent) {
    for (SlotView slot : slots) {
      if (slot.agent.equals(agent)) {
        slot.givenUp = true;
      }
    }
  }

  private void free(SlotView slot, boolean unreported) {
    slot.phase = Phase.FREE;
    slot.agent = "";
    slot.epoch = 0;
    slot.asked = false;
    slot.revoked = false;
    slot.givenUp = false;
    slot.delayed = unreported && options.contains("lock-delay");
  }

  // ------------------------------------------------------------------ promises

  @Override
  final void observe(RoundResult round) {
    List<Lease> leases = new ArrayList<>();
    for (SlotView slot : slots) {
      Lease lease = group().lease(slot.index);
      if (slot.phase != Phase.FREE) {
        expectStillHeld(lease, slot.member, slot.epoch);
      }
      if (lease != null) {
        leases.add(lease);
      }
    }
    leases.sort(Comparator.comparingLong(Lease::epoch));
    for (Lease lease : leases) {
      SlotView slot = slots.get(lease.slot());
      if (slot.phase == Phase.FREE) {
        onGranted(slot, node(lease.member()), lease.epoch());
      }
    }
    leases.forEach(lease -> observeOrders(slots.get(lease.slot()), lease));
    ordered = false;
  }

  void onGranted(SlotView slot, Node node, long epoch) {
    observeEpoch(epoch);
    expect(node.joined && node.readiness != SYNCING, Violation.UNFIT_MEMBER_CHOSEN);
    expect(!holdsLease(node), Violation.TWO_SLOTS);
    expect(!slot.delayed, Violation.LOCK_DELAY_IGNORED);
    expect(mayGet(slot, node), Violation.MOVES_BY_ITSELF);
    slot.phase = Phase.STARTING;
    slot.member = node.id;
    slot.agent = node.agent;
    slot.epoch = epoch;
  }

  /** Only the previous holder gets the slot of a manual or paused group without an operator. */
  private boolean mayGet(SlotView slot, Node node) {
    return isAutomatic() || slot.moving || slot.member.isEmpty() || slot.member.equals(node.id);
  }

  /** Records what the holder is told: to release its lease, to keep it after all, or to stop. */
  private void observeOrders(SlotView slot, Lease lease) {
    if (lease.isRevoked() && !slot.revoked) {
      onRevoked(slot);
      slot.revoked = true;
    } else if (!lease.isRevoked()) {
      boolean asked = lease.release() != null && lease.release().isRequest();
      if (asked && !slot.asked) {
        onAsked(slot);
      } else if (slot.asked && !asked) {
        onWithdrawn(slot);
      }
      slot.asked = asked;
    }
  }

  void onAsked(SlotView slot) {
    beginMove(slot);
  }

  void onRevoked(SlotView slot) {
    if (isOrdered(slot) || !(slot.asked || slot.givenUp || isOverdue())) {
      beginMove(slot);
    }
  }

  /** Returns whether the round that is being observed is the end of demote-deadline. */
  boolean isOverdue() {
    return false;
  }

  void onWithdrawn(SlotView slot) {
    slot.moving = false;
    slot.withdrawn = true;
  }

  private void beginMove(SlotView slot) {
    expect(
        isAutomatic() || isOrdered(slot) || node(slot.member).drained, Violation.MOVES_BY_ITSELF);
    slot.moving = true;
    slot.withdrawn = false;
  }

  final boolean isOrdered(SlotView slot) {
    return ordered && slot.index == 0;
  }

  private boolean isAutomatic() {
    return !paused && !options.contains("failover=manual");
  }

  private boolean holdsLease(Node node) {
    return slots.stream().anyMatch(slot -> slot.agent.equals(node.agent));
  }

  final boolean isCandidate(Node node) {
    return node.isAvailable() && !holdsLease(node);
  }

  @Override
  void check() {
    for (SlotView slot : slots) {
      if (slot.phase == Phase.FREE && !slot.delayed) {
        expect(
            nodes.stream().noneMatch(node -> isCandidate(node) && mayGet(slot, node)),
            Violation.SLOT_STAYS_FREE);
        // An unfit member is the last resort, however often it has been tried.
        expect(
            !isAutomatic()
                || slots.size() > 1
                || !nodes.stream()
                    .allMatch(n -> n.joined && !n.drained && n.readiness == UNHEALTHY),
            Violation.SLOT_STAYS_FREE);
      }
    }
  }
}
