package io.baton.agent.internal.protocol;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Chooses the coordinator to connect to: the leader with the highest term (protocol rule 13), or otherwise each coordinator in turn.
 */
final class LeaderSelector {
  /**
   * The number of attempts during which an unresponsive coordinator is skipped. Detecting that it is still unresponsive takes two keepalive intervals, which could cost a lease.
   */
  private static final int LEFT_OUT = 10;

  private final List<String> configured;
  private List<String> endpoints;
  private int turn;
  private long term;
  private long listRevision;
  private String leader = "";
  private boolean usable;
  private String silent = "";
  private int leftOut;

  LeaderSelector(List<String> configured, RandomGenerator random) {
    this.configured = configured;
    this.endpoints = configured;
    this.turn = random.nextInt(configured.size());
  }

  /**
   * Applies a hint, and returns whether it names a new leader to connect to.
   */
  boolean learn(LeaderHint hint) {
    learnList(hint);
    boolean newer = hint.term() > term || (hint.term() == term && leader.isEmpty());
    if (!newer) {
      return false;
    }
    term = hint.term();
    leader = hint.address();
    usable = !leader.isEmpty();
    if (leader.equals(silent)) {
      leftOut = 0; // it has been elected since, so it is responsive again
    }
    return usable;
  }

  /**
   * Adopts the newest list of coordinators regardless of the term, because the list can change under one leader.
   */
  private void learnList(LeaderHint hint) {
    if (!hint.coordinators().isEmpty() && hint.revision() >= listRevision) {
      listRevision = hint.revision();
      Set<String> all = new LinkedHashSet<>(hint.coordinators());
      all.addAll(configured);
      endpoints = new ArrayList<>(all);
      turn = turn % endpoints.size();
    }
  }

  /**
   * Adopts the hint in a welcome. Only the leader sends a welcome, so it overrides hints with higher terms.
   */
  void adopt(LeaderHint hint) {
    term = hint.term();
    leader = "";
    usable = false;
    boolean unused = learn(hint);
  }

  /**
   * Discards everything learned, because a coordinator of another cluster responded and earlier hints may have come from that cluster.
   */
  void forget() {
    term = 0;
    leader = "";
    usable = false;
    endpoints = configured;
    listRevision = 0;
    turn = turn % endpoints.size();
  }

  /**
   * Records that a stream to the address was closed. The address is no longer preferred, unless a hint with a higher term names it again.
   */
  void failed(String address) {
    if (address.equals(leader)) {
      usable = false;
    }
  }

  /**
   * Records that the coordinator has stopped responding. It counts as {@linkplain #failed failed}, and is also skipped for a while.
   */
  void silent(String address) {
    failed(address);
    silent = address;
    leftOut = LEFT_OUT;
  }

  /**
   * Records that a coordinator has been elected, but does not serve requests yet. It stays preferred, because no other coordinator will serve sooner.
   */
  void electedOnly(LeaderHint hint) {
    learn(hint);
    usable = usable || hint.address().equals(leader);
  }

  /**
   * Returns whether {@link #next} would return the leader according to the newest hint.
   */
  boolean knowsLeader() {
    return usable;
  }

  String next() {
    if (usable) {
      return leader;
    }
    turn = (turn + 1) % endpoints.size();
    if (leftOut > 0 && endpoints.get(turn).equals(silent)) {
      turn = (turn + 1) % endpoints.size();
    }
    leftOut = Math.max(0, leftOut - 1);
    return endpoints.get(turn);
  }

  /**
   * Returns the addresses of all known coordinators, including the configured ones.
   */
  List<String> endpoints() {
    return endpoints;
  }
}
