package io.baton.jepsen.uptime;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** An effect of a fault, which decides whether a holder must keep its role, or must lose it. */
public enum Impairment {
  /** A coordinator has exited, is still starting, or has a disk that makes it exit. */
  DOWN,
  /** A process is frozen or throttled. */
  FROZEN,
  /** The test machine gave a process too little CPU time. This is measured, not injected. */
  STARVED,
  /** A member's service fails its health check. */
  UNHEALTHY,
  /** A member is down, starting, closing or ill, has a twin, or has failed recently. */
  UNREADY,
  /** A member's service takes long to start or to stop. */
  BUSY,
  /** A link drops all packets in at least one direction. */
  CUT,
  /** A coordinator cannot reach another one's API port, which relays and snapshots need. */
  API_BLOCKED,
  /** A coordinator cannot reach another one's Raft port, which the log needs. */
  RAFT_BLOCKED,
  /** A host loses packets or resets connections, also new ones, so no request is sure to arrive. */
  LOSSY,
  /** A host delays renewals by a slow disk, silent connections or a transfer of leadership. */
  STALLING,
  /** A coordinator is being replaced, or rejoins with a new disk. */
  CHANGING_VOTER,
  /** A command to change a group's TTL was sent. */
  TTL_CHANGE,
  /** A command that may revoke a lease of a member was sent. */
  REVOCATION,
  /** A group may be paused or deleted, or may have a drained member. */
  OVERRIDE;

  /** Returns whether this is a fault that can delay requests. */
  boolean delaysRequests() {
    return switch (this) {
      case DOWN, FROZEN, CUT, API_BLOCKED, RAFT_BLOCKED, LOSSY, STALLING -> true;
      default -> false;
    };
  }

  /** An impairment of one host or group, or of the link between two hosts. */
  public record Instance(Impairment impairment, Set<String> subjects) {
    @Override
    public String toString() {
      return impairment + " " + String.join("-", new TreeSet<>(subjects));
    }
  }

  /** Returns this impairment of a host or group, or of the link between two hosts. */
  public Instance of(String... subjects) {
    return new Instance(this, Set.copyOf(List.of(subjects)));
  }
}
