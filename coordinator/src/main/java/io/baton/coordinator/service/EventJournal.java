package io.baton.coordinator.service;

import io.baton.coordinator.state.model.HistoryEvent;
import java.util.function.Consumer;

/** Where a node says what happens, one line each. Called on the core thread. */
public interface EventJournal {
  /** A change was applied. */
  void changed(HistoryEvent event);

  /** Something about this node itself: leadership, suspicion, stepping down. */
  void said(String line);

  /** This, and somebody else who hears of each change. */
  default EventJournal and(Consumer<HistoryEvent> listener) {
    EventJournal first = this;
    return new EventJournal() {
      @Override
      public void changed(HistoryEvent event) {
        first.changed(event);
        listener.accept(event);
      }

      @Override
      public void said(String line) {
        first.said(line);
      }
    };
  }

  /** Says nothing. */
  EventJournal SILENT =
      new EventJournal() {
        @Override
        public void changed(HistoryEvent event) {}

        @Override
        public void said(String line) {}
      };
}
