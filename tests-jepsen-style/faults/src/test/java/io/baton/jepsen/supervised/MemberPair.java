package io.baton.jepsen.supervised;

import io.baton.jepsen.machine.Await;
import io.baton.jepsen.testbed.TestGroup;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An active-passive group of two members, whose work is observed without asking Baton. One thread
 * at a time may use a pair.
 */
public interface MemberPair {
  List<String> MEMBERS = List.of("m1", "m2");

  Duration TIMEOUT = Duration.ofMinutes(2);

  /** Returns the partner of a member. */
  static String other(String member) {
    return MEMBERS.get(1 - MEMBERS.indexOf(member));
  }

  TestGroup group();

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

  /** Waits until the member has started its work after the given time, and returns when it did. */
  default Instant awaitStart(String member, Instant time) throws InterruptedException {
    return Await.value(member + " to start", TIMEOUT, () -> startAfter(member, time));
  }
}
