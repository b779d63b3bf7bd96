package io.baton.jepsen.upgrade;

import io.baton.jepsen.cluster.AdminClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.Group;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Runs clients that each update their own group repeatedly, and records the revision of each
 * acknowledged change. Every command must eventually succeed. The write rate is low enough for the
 * history to retain all changes for minutes.
 */
public final class WriteLedger implements AutoCloseable {
  private static final int CLIENTS = 2;
  private static final long PAUSE_MILLIS = 100;
  private static final long FIRST_VALUE = 30_000;

  private final List<Thread> clients = new ArrayList<>();
  private final Map<String, List<Long>> acknowledged = new TreeMap<>();
  private final List<String> failures = new ArrayList<>();
  private volatile boolean stopped;

  private WriteLedger() {}

  /** Starts the clients. */
  public static WriteLedger start(Collection<String> endpoints) {
    WriteLedger ledger = new WriteLedger();
    for (int i = 1; i <= CLIENTS; i++) {
      String group = "ledger-" + i;
      Thread client = new Thread(() -> ledger.write(group, endpoints), group);
      client.setDaemon(true);
      client.start();
      ledger.clients.add(client);
    }
    return ledger;
  }

  private void write(String group, Collection<String> endpoints) {
    try (AdminClient adminClient = new AdminClient(endpoints)) {
      recordAcknowledgement(group, adminClient.create(group, 5_000));
      for (long value = FIRST_VALUE + 1; !stopped; value++) {
        recordAcknowledgement(group, adminClient.updatePromoteDeadline(group, value));
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
      }
    } catch (InterruptedException end) {
      Thread.currentThread().interrupt();
    } catch (CommandFailure failure) {
      recordFailure(group + ": " + failure.lines());
    }
  }

  private synchronized void recordAcknowledgement(String group, long revision) {
    acknowledged.computeIfAbsent(group, g -> new ArrayList<>()).add(revision);
  }

  private synchronized void recordFailure(String description) {
    failures.add(description);
  }

  /** Whether every client has had enough changes acknowledged to be past its cold start. */
  public synchronized boolean isWarm() {
    return acknowledged.values().stream().filter(each -> each.size() >= 30).count() == CLIENTS;
  }

  /** Returns the revisions of the acknowledged changes of each group, in order. */
  public synchronized Map<String, List<Long>> acknowledged() {
    Map<String, List<Long>> copy = new TreeMap<>();
    acknowledged.forEach((group, revisions) -> copy.put(group, List.copyOf(revisions)));
    return copy;
  }

  /** Returns a description of each failed command. */
  public synchronized List<String> failures() {
    return List.copyOf(failures);
  }

  /**
   * Returns a description of each acknowledged change that is lost. This is a pure function.
   *
   * @param history all events
   * @param present all groups by name, read when no change was in flight anymore
   */
  public static List<String> lostChanges(
      Map<String, List<Long>> acknowledged, Collection<Event> history, Map<String, Group> present) {
    Map<Long, String> groupByRevision =
        history.stream().collect(Collectors.toMap(Event::getRevision, Event::getGroup));
    List<String> lostChanges = new ArrayList<>();
    acknowledged.forEach((group, revisions) -> {
      for (long revision : revisions) {
        if (!group.equals(groupByRevision.get(revision))) {
          lostChanges.add(
              "the change of "
                  + group
                  + " at revision "
                  + revision
                  + " is missing from the history");
        }
      }
      long last = revisions.get(revisions.size() - 1);
      Group now = present.getOrDefault(group, Group.getDefaultInstance());
      if (now.getSpecRevision() != last) {
        lostChanges.add(
            "%s was last changed at revision %d, but its spec is at revision %d"
                .formatted(group, last, now.getSpecRevision()));
      }
    });
    return lostChanges;
  }

  /** Stops each client after its command in flight. */
  @Override
  public void close() {
    stopped = true;
    try {
      for (Thread client : clients) {
        client.join();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
