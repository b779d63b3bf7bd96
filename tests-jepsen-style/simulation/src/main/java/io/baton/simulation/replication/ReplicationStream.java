package io.baton.simulation.replication;

import io.baton.simulation.SimulatedCluster;
import io.baton.simulation.platform.SimLinks;

/**
 * The connection over which a replica receives a log. Like a real replica, it knows only the
 * source's address: it reconnects by itself, whatever role and epoch the source has by then, unless
 * the two logs have diverged.
 */
final class ReplicationStream {
  private static final int MAX_WRITES_PER_POLL = 30;

  private final SimulatedCluster cluster;
  private final SimDatabase source;
  private final SimDatabase replica;
  private boolean connected = true;

  /** Increases at each disconnection, which discards the messages in flight. */
  private int connection;

  ReplicationStream(SimulatedCluster cluster, SimDatabase source, SimDatabase replica) {
    this.cluster = cluster;
    this.source = source;
    this.replica = replica;
  }

  boolean isConnected() {
    return connected;
  }

  /** Sends the next part of the source's log, which the replica then confirms. */
  void poll(boolean stalled) {
    if (!replica.canReach(source) || !source.log().contains(replica.log())) {
      close();
      return;
    }
    connected = true;
    // A long backlog is sent in larger parts, so that an empty copy catches up within seconds.
    long backlog = source.log().length() - replica.log().length();
    long writes = stalled ? 0 : cluster.random().nextInt(MAX_WRITES_PER_POLL) + backlog / 200 * 20;
    WriteLog sent = source.log().prefix(replica.log().length() + writes);
    send(
        source,
        replica,
        () -> {
          replica.onReceived(sent);
          if (replica.log().contains(sent)) {
            send(replica, source, () -> source.onConfirmed(replica.member(), sent));
          }
        });
  }

  void close() {
    connected = false;
    connection++;
    source.onDisconnected(replica.member());
  }

  private void send(SimDatabase from, SimDatabase to, Runnable onArrival) {
    int sentOn = connection;
    long arrival = cluster.links().arrivalInOrder(from.agent().index(), to.agent().index());
    if (arrival != SimLinks.LOST) {
      cluster
          .scheduler()
          .at(
              arrival,
              () -> {
                if (sentOn == connection) {
                  onArrival.run();
                }
              });
    }
  }
}
