package io.baton.coordinator.state.search;

import io.baton.coordinator.state.command.RoundResult;
import io.baton.coordinator.state.lock.ClaimRef;
import io.baton.coordinator.state.lock.LockClaimState;
import java.util.ArrayList;
import java.util.List;

/**
 * Models one lock, and checks permits, minimum hold times, epochs, order and liveness. Members
 * learn of a grant only from a response or a notification. They may acquire the lock any number of
 * times, but each process has one claim at a time.
 */
final class LockModel extends Model<Node> {
  private enum Phase {
    WAITING,
    HOLDING,
    /** An operator has released the lock, but the holder may not know that yet. */
    REVOKED,
    /** The holder has stopped, but its minimum hold time has not passed. */
    RESTING
  }

  private static final class Claim extends Part {
    String agent;
    int permits;
    long epoch;
    Phase phase = Phase.WAITING;
  }

  private final transient List<Integer> permits;
  private final transient int atLeastMillis;
  private final transient boolean delayed;

  /** The number of holders that the round being observed must notify of a revocation. */
  private transient int unnotified;

  /** The claims in the order of their requests. */
  private List<Claim> claims = new ArrayList<>();

  /** Creates a model in which each request has one of the given numbers of permits. */
  LockModel(List<Integer> permits, int atLeastMillis, Bounds bounds) {
    this(permits, atLeastMillis, false, bounds);
  }

  /** Creates a model whose group may have a lock delay for locks. */
  LockModel(List<Integer> permits, int atLeastMillis, boolean delayed, Bounds bounds) {
    super(
        delayed ? "lock-delay=1000 set.LOCK_DELAY_SCOPE=2" : "",
        bounds,
        MEMBERS.stream().map(Node::new).toList());
    this.delayed = delayed;
    this.permits = permits;
    this.atLeastMillis = atLeastMillis;
  }

  @Override
  String name() {
    return "locks [permits="
        + permits
        + " at-least="
        + atLeastMillis
        + (delayed ? " delayed]" : "]");
  }

  @Override
  LockModel copy() {
    LockModel copy = (LockModel) super.copy();
    copy.claims = copyAll(claims);
    return copy;
  }

  @Override
  String joinReadiness() {
    return "SYNCING";
  }

  @Override
  void offerSteps() {
    for (Node node : nodes) {
      Claim own = claimOf(node.agent);
      // The loss of a member without a claim does not concern the lock.
      if (own != null || !node.joined) {
        offerProcessSteps(node);
      }
      if (node.joined && own != null) {
        offerOwnerSteps(node, own);
      } else if (node.joined && claims.size() < bounds.work()) {
        for (int limit : permits) {
          offer(node.id, "requests the lock", () -> acquire(node, limit, true));
          if (!hasRoom(limit)) {
            offer(node.id, "tries the lock", () -> acquire(node, limit, false));
          }
        }
      }
    }
    claims.forEach(this::offerTimer);
    if (!claims.isEmpty()) {
      offerCommand("release-lock g x", this::revoke);
    }
  }

  private void offerOwnerSteps(Node node, Claim own) {
    offer(node.id, "releases its claim", () -> release(own));
    offer(node.id, "repeats its request", () -> send(request(own, true)));
    if (own.phase == Phase.HOLDING) {
      offerOvertakenExpiry(node);
    }
    offerDrain(node);
  }

  private void offerTimer(Claim claim) {
    if (claim.phase == Phase.RESTING) {
      offer("The minimum hold time", "has passed", () -> end(claim, "rested g "));
    } else if (claim.phase == Phase.REVOKED) {
      offer("One TTL", "has passed since the lock was released", () -> end(claim, "free-lock g "));
    } else if (owner(claim) == null) {
      String agent = claim.agent;
      offer(
          agent,
          "has had its superseded session expire",
          () -> {
            endWork(agent);
            require("expire " + agent + " g");
          });
    }
  }

  private void acquire(Node node, int limit, boolean waits) {
    boolean available = hasRoom(limit);
    Claim claim = new Claim();
    claim.agent = node.agent;
    claim.permits = limit;
    if (!send(request(claim, waits))) {
      expect(node.drained || (!waits && !available), Violation.LOCK_STAYS_FREE);
      return;
    }
    long session = state().sessionsOf(node.agent).get(0).id();
    LockClaimState response = state().claim(new ClaimRef(session, "g", 1));
    claim.epoch = response.epoch();
    claims.add(claim);
    if (response.phase() == LockClaimState.Phase.HELD) {
      onGranted(claim);
    }
  }

  private String request(Claim claim, boolean waits) {
    return "acquire "
        + claim.agent
        + " g x permits="
        + claim.permits
        + " at-least="
        + atLeastMillis
        + (waits ? " wait=1" : "");
  }

  private void release(Claim claim) {
    String agent = claim.agent;
    endWork(agent, atLeastMillis > 0);
    require("release " + agent + " g at-least=" + atLeastMillis);
  }

  private void revoke() {
    claims.removeIf(claim -> claim.phase == Phase.RESTING);
    for (Claim claim : claims) {
      if (claim.phase == Phase.HOLDING) {
        claim.phase = Phase.REVOKED;
        unnotified++;
      }
    }
  }

  private void end(Claim claim, String command) {
    claims.remove(claim);
    send(command + claim.epoch);
  }

  @Override
  void endWork(String agent) {
    endWork(agent, atLeastMillis > 0 || delayed);
  }

  private void endWork(String agent, boolean staysTaken) {
    Claim claim = claimOf(agent);
    if (claim == null || claim.phase == Phase.REVOKED) {
      return; // A revoked claim keeps its place for one TTL in any case.
    }
    if (claim.phase == Phase.HOLDING && staysTaken) {
      claim.phase = Phase.RESTING;
      claim.agent = "";
    } else {
      claims.remove(claim);
    }
  }

  @Override
  void onSuperseded(String agent) {
    claims.removeIf(claim -> claim.agent.equals(agent) && claim.phase == Phase.WAITING);
  }

  @Override
  void observe(RoundResult round) {
    for (ClaimRef notified : round.claims()) {
      LockClaimState current = state().claim(notified);
      Claim claim =
          state().session(notified.session()) == null
              ? null
              : claimOf(state().requireSession(notified.session()).agent());
      if (claim == null || claim.phase == Phase.REVOKED) {
        unnotified -= current == null ? 1 : 0;
      } else if (claim.phase == Phase.WAITING && current == null) {
        expect(owner(claim).drained, Violation.WAITER_OVERTAKEN);
        claims.remove(claim);
      } else if (claim.phase == Phase.WAITING && current.phase() == LockClaimState.Phase.HELD) {
        onGranted(claim);
      }
    }
    expect(unnotified <= 0, Violation.HOLDER_NOT_NOTIFIED);
    unnotified = 0;
  }

  private void onGranted(Claim claim) {
    expect(!owner(claim).drained, Violation.UNFIT_MEMBER_CHOSEN);
    expect(firstWaiter() == claim, Violation.WAITER_OVERTAKEN);
    expect(admits(claim.permits), Violation.TOO_MANY_HOLDERS);
    observeEpoch(claim.epoch);
    claim.phase = Phase.HOLDING;
  }

  @Override
  void check() {
    Claim first = firstWaiter();
    expect(first == null || !admits(first.permits), Violation.LOCK_STAYS_FREE);
  }

  /** Returns whether a new request with this number of permits must be granted at once. */
  private boolean hasRoom(int limit) {
    return firstWaiter() == null && admits(limit);
  }

  /** Returns whether one more holder would exceed neither its own limit nor that of another. */
  private boolean admits(int limit) {
    int holders = 0;
    int lowest = limit;
    for (Claim claim : claims) {
      if (claim.phase != Phase.WAITING) {
        holders++;
        lowest = Math.min(lowest, claim.permits);
      }
    }
    return holders < lowest;
  }

  private Claim firstWaiter() {
    return claims.stream().filter(claim -> claim.phase == Phase.WAITING).findFirst().orElse(null);
  }

  private Claim claimOf(String agent) {
    return claims.stream().filter(claim -> claim.agent.equals(agent)).findFirst().orElse(null);
  }

  private Node owner(Claim claim) {
    return nodeOf(claim.agent);
  }
}
