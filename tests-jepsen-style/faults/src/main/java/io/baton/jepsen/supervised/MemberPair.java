package io.baton.jepsen.supervised;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An active-passive group of two members, whose work is observed without asking Baton. One thread
 * at a time may use a pair.
 */
public interface MemberPair extends AutoCloseable {
  List<String> MEMBERS = List.of("m1", "m2");

  /**
   * How often {@link #awaitActiveAndStandby} polls the coordinators; each request costs them a Raft
   * round.
   */
  Duration POLL_INTERVAL = Duration.ofMillis(100);

  /** Returns the partner of a member. */
  static String other(String member) {
    return MEMBERS.get(1 - MEMBERS.indexOf(member));
  }

  GroupOperator admin();

  /**
   * Restarts dead members, waits until one is working and the other is ready, and names the first.
   */
  String awaitActiveAndStandby() throws InterruptedException;

  /** Returns when the member first started its work after the given time, if it has. */
  Optional<Instant> startAfter(String member, Instant time);

  /** Returns when the member's work first ended, if it has. */
  Optional<Instant> stopOf(String member);

  /** Sends SIGKILL to the process that holds the member's session. */
  void kill(String member);

  /** Describes each time that two instances worked at once. */
  List<String> overlaps();

  @Override
  void close();
}
