package io.baton.coordinator.service;

import io.baton.coordinator.state.model.HistoryEvent;
import java.util.List;

/**
 * Writes applied events to the journal, except those that are only replayed during startup. An entry counts as replayed if it existed before this coordinator first had contact with a leader. Replayed events are counted, and the total is logged once. Owned by the core thread.
 */
final class JournalPublisher {
  private final ReplicatedLog log;
  private final EventJournal journal;
  private boolean heard;
  private long firstTerm;
  private long pastIndex;
  private long replayed;
  private long revision;

  JournalPublisher(ReplicatedLog log, EventJournal journal) {
    this.log = log;
    this.journal = journal;
  }

  /**
   * Records the index at which the replay ends, as soon as a leader has reported its commit index.
   */
  void listen() {
    if (!heard) {
      log.committedByLeader()
          .ifPresent(
              index -> {
                heard = true;
                firstTerm = log.status().term();
                pastIndex = index;
              });
    }
  }

  /**
   * Logs the events of an applied entry if they are new, and counts them if they are replayed.
   */
  void applied(long term, long index, List<HistoryEvent> events) {
    listen();
    if (heard && term >= firstTerm && index > pastIndex) {
      tellReplayed();
      events.forEach(journal::changed);
      return;
    }
    for (HistoryEvent event : events) {
      replayed++;
      revision = event.revision();
    }
    // Entries from earlier terms may only be committed now, by the current leader's first entry.
    if (heard && term >= firstTerm && index == pastIndex) {
      tellReplayed();
    }
  }

  private void tellReplayed() {
    if (replayed > 0) {
      journal.said("Caught up with the Raft log: replayed events=" + replayed + " up to revision=" + revision);
      replayed = 0;
    }
  }
}
