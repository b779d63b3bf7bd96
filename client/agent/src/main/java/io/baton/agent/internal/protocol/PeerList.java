package io.baton.agent.internal.protocol;

import java.util.List;

/**
 * The peers on whose promises an active member may rely.
 *
 * @param revision the revision at which the list was offered, or 0 if none was offered
 */
public record PeerList(long revision, List<Peer> peers) {
  /** The empty list, which was never offered. */
  public static final PeerList NONE = new PeerList(0, List.of());

  public PeerList {
    peers = List.copyOf(peers);
  }
}
