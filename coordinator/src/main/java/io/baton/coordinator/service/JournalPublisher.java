package io.baton.coordinator.service;

import io.baton.coordinator.state.model.HistoryEvent;
import java.util.List;

/**
 * Tells the journal what happens, and not what a start only catches up on: entries that were there
 * before this coordinator heard a leader. Those are counted, and their number is told once. The
 * core thread owns it.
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

  /** Learns where the past ends, as soon as a leader says how far it has committed. */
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

  /** An entry was applied; its events are news, or are not. */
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
    // What earlier leaders left may be committed only now, by the first entry of this one.
    if (heard && term >= firstTerm && index == pastIndex) {
      tellReplayed();
    }
  }

  private void tellReplayed() {
    if (replayed > 0) {
      journal.said("has caught up: replayed events=" + replayed + " up to revision=" + revision);
      replayed = 0;
    }
  }
}
