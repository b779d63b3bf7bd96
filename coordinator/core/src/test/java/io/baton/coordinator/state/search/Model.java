package io.baton.coordinator.state.search;

import io.baton.coordinator.state.ClusterState;
import io.baton.coordinator.state.Group;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.RoundResult;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.MemberReadiness;
import io.baton.testing.checks.RunsOnce;
import java.util.ArrayList;
import java.util.List;

/**
 * The surroundings of the state machine in one state of a search: the three members of the group
 * {@code g}, an operator, and the leader's timers.
 *
 * <p>A member that has failed without being detected looks like a slow one, and every step may be
 * delayed. A fault and its detection are therefore one step.
 *
 * @param <N> the model's record of a member
 */
abstract class Model<N extends Node> extends Part {
  static final List<String> MEMBERS = List.of("a", "b", "c");

  final transient Bounds bounds;

  /** The group's options, in the syntax of a transcript. */
  final transient String options;

  List<N> nodes;
  private int faults;
  private int commands;
  private long highestEpoch;
  private transient Execution execution;
  private transient List<Step> steps;

  Model(String options, Bounds bounds, List<N> nodes) {
    this.options = options;
    this.bounds = bounds;
    this.nodes = nodes;
  }

  /** Returns the name of this model and its configuration, for reports. */
  abstract String name();

  /** Offers every step that is possible now. It must not change anything. */
  abstract void offerSteps();

  /** Records what the members learn from a round, and checks it. */
  abstract void observe(RoundResult round);

  /** Checks the promises that must hold between steps. */
  abstract void check();

  /** Ends all work of an agent, because its process has died or its deadline has passed. */
  abstract void endWork(String agent);

  /** Creates the initial state. */
  void setUp() {
    require(("create g " + options).strip());
    nodes.forEach(this::join);
  }

  @Override
  Model<N> copy() {
    @SuppressWarnings("unchecked") // a copy has the class of its original
    Model<N> copy = (Model<N>) super.copy();
    copy.nodes = copyAll(nodes);
    return copy;
  }

  /** Directs this model's commands to an execution, or to none if it is null. */
  final void attach(Execution next) {
    execution = next;
  }

  /** Returns the possible steps, always in the same order. At most one of them may be taken. */
  final List<Step> steps() {
    List<Step> offered = new ArrayList<>();
    steps = offered;
    offerSteps();
    steps = null;
    return offered;
  }

  // ------------------------------------------------------------------ steps

  final void offer(String subject, String text, Runnable action) {
    steps.add(new Step(subject, text, action));
  }

  final void offerFault(String subject, String text, Runnable action) {
    if (faults < bounds.faults()) {
      offer(
          subject,
          text,
          () -> {
            faults++;
            action.run();
          });
    }
  }

  /** Offers an operator's command. {@code effect} runs before the members observe the round. */
  final void offerCommand(String line, Runnable effect) {
    offerCommand(line, effect, () -> {});
  }

  /** Offers an operator's command, and runs {@code after} once the members have observed it. */
  final void offerCommand(String line, Runnable effect, Runnable after) {
    if (commands < bounds.commands()) {
      offer(
          "An operator",
          "sends a command",
          () -> {
            commands++;
            if (send(line, effect)) {
              after.run();
            } else {
              discard();
            }
          });
    }
  }

  /** Returns whether all faults and commands have been used. */
  final boolean hasSpentBounds() {
    return faults == bounds.faults() && commands == bounds.commands();
  }

  final void offerDrain(N node) {
    offerCommand(
        (node.drained ? "undrain g " : "drain g ") + node.id, () -> node.drained = !node.drained);
  }

  /** Offers the ways in which a member's process can be lost, and its return. */
  final void offerProcessSteps(N node) {
    if (!node.joined) {
      offer(node.id, "returns", () -> join(node));
      return;
    }
    offerFault(node.id, "is cut off for one TTL", () -> expire(node));
    offerFault(node.id, "crashes, and its witness reports that", () -> crash(node));
    offerFault(node.id, "restarts, and proves its earlier process dead", () -> restart(node));
    offerFault(node.id, "is cut off, and is started on another machine", () -> supersede(node));
  }

  // ------------------------------------------------------------------ processes

  void join(N node) {
    join(node, "directory=" + node.id);
  }

  private void join(N node, String proof) {
    open(node);
    node.joined = true;
    node.readiness = MemberReadiness.READY;
    require(joinLine(node) + " " + proof);
  }

  final void open(N node) {
    if (!node.hasSession) {
      require("open " + node.agent);
      node.hasSession = true;
    }
  }

  final String joinLine(N node) {
    return "join "
        + node.agent
        + " g "
        + node.id
        + " "
        + joinReadiness()
        + " incarnation="
        + node.agent
        + (handlesReleaseRequests(node) ? " releases=1" : "");
  }

  /** Returns the readiness with which members join. A member that stays SYNCING gets no lease. */
  String joinReadiness() {
    return "READY";
  }

  boolean handlesReleaseRequests(N node) {
    return true;
  }

  final void expire(N node) {
    node.joined = false;
    endWork(node.agent);
    require("expire " + node.agent + " g");
  }

  final void crash(N node) {
    String dead = node.agent;
    node.restart();
    endWork(dead);
    require("crash " + dead);
  }

  private void restart(N node) {
    String dead = node.agent;
    String directory = group().member(node.id).directory();
    node.restart();
    open(node);
    endWork(dead);
    join(node, "directory=" + directory + " dead=" + dead);
  }

  /**
   * The new process must wait for the old one, both if it has the same directory but no proof of
   * death, and if its proof comes from another directory.
   */
  private void supersede(N node) {
    String silent = node.agent;
    node.restart();
    open(node);
    String proof = "directory=" + node.agent + " dead=" + silent;
    String directory = "directory=" + group().member(node.id).directory();
    if (!send(joinLine(node) + " " + directory, () -> node.joined = true)
        && !send(joinLine(node) + " " + proof, () -> node.joined = true)) {
      onSuperseded(silent);
      require("takeover " + silent);
      join(node, proof);
    }
  }

  /** Called when an agent is about to lose its membership, but may still be working. */
  void onSuperseded(String agent) {}

  /** Offers an expiry that a renewal has overtaken, so that the member keeps working. */
  final void offerOvertakenExpiry(N node) {
    offer(
        node.id,
        "renews just before its expiry is applied",
        () -> {
          long renewal = state().sessionsOf(node.agent).get(0).renewalNumber();
          send("renew " + node.agent);
          send("expire " + node.agent + " g renewal=" + renewal);
        });
  }

  // ------------------------------------------------------------------ commands and checks

  /** Sends a command, and returns whether it was accepted. */
  final boolean send(String line) {
    return send(line, () -> {});
  }

  /** Sends a command. If it is accepted, {@code effect} runs before the round is observed. */
  final boolean send(String line, Runnable effect) {
    RoundResult round = execution.apply(line);
    boolean accepted =
        round.outcomes().isEmpty() || round.outcomes().get(0) instanceof Outcome.Applied;
    if (accepted) {
      effect.run();
    }
    observe(round);
    return accepted;
  }

  /** Sends a command that the state machine has no reason to reject. */
  final void require(String line) {
    if (!send(line)) {
      throw new IllegalStateException("the state machine rejected: " + line);
    }
  }

  /** Marks the step as leading nowhere, because its only command was rejected. */
  final void discard() {
    execution.discard();
  }

  /** Ends the step with a violation unless the promise holds. */
  static void expect(boolean holds, Violation otherwise) {
    if (!holds) {
      throw new Execution.Violated(otherwise);
    }
  }

  /** Checks that the slot's lease is still that of a holder which has not stopped. */
  static void expectStillHeld(Lease lease, String member, long epoch) {
    expect(lease != null, Violation.LEASE_ENDS_EARLY);
    // The search has no time, so both periods are the present step.
    RunsOnce.Period working = new RunsOnce.Period(member, epoch, 0, 1);
    RunsOnce.Period granted = new RunsOnce.Period(lease.member(), lease.epoch(), 0, 1);
    expect(
        RunsOnce.checkExclusion(lease.slot(), working, granted, 0).isEmpty(), Violation.TWO_ACTIVE);
  }

  /** Checks the epoch of a grant. Call this in the order of the grants. */
  final void observeEpoch(long epoch) {
    expect(RunsOnce.checkGrant(epoch, highestEpoch).isEmpty(), Violation.EPOCH_NOT_HIGHER);
    highestEpoch = epoch;
  }

  final ClusterState state() {
    return execution.state();
  }

  final Group group() {
    return state().requireGroup("g");
  }

  final N node(String id) {
    return nodes.get(MEMBERS.indexOf(id));
  }

  /** Returns the member whose latest process has this agent, or null if it has been replaced. */
  final N nodeOf(String agent) {
    return nodes.stream().filter(node -> node.agent.equals(agent)).findFirst().orElse(null);
  }
}
