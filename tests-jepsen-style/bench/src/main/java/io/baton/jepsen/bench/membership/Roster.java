package io.baton.jepsen.bench.membership;

import io.baton.jepsen.bench.SessionSet;
import java.util.function.IntSupplier;

/**
 * One group of members in a system, with the connected clients that its members and subscribers
 * share.
 */
public interface Roster extends AutoCloseable {
  /** The session timeout of all members. */
  int TTL_MILLIS = 10_000;

  /** What each member publishes. */
  String ADDRESS = "member.example.org:8080";

  /** Receives a group's changes, beginning with the members that are present. */
  interface Subscriber {
    /** Called once the subscriber has the member's address. */
    void joined(String member);

    void left(String member);
  }

  /** Adds a subscriber that is no member. */
  void subscribe(int number, Subscriber subscriber) throws Exception;

  /** Adds a member on a session that is already open. Closing the result removes the member. */
  AutoCloseable join(String member) throws Exception;

  /** Begins to start a member that subscribes too. The result tells how many members it sees. */
  IntSupplier startSubscribingMember(int number);

  /** Creates members that each have a session, and do nothing but renew it. */
  SessionSet createMembers(int count) throws InterruptedException;

  @Override
  void close();
}
