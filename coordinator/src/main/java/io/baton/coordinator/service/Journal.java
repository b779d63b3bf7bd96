package io.baton.coordinator.service;

import io.baton.coordinator.state.HistoryEvent;
import java.util.function.Consumer;

/** Where a node says what happens, one line each. Called on the core thread. */
public interface Journal {
  /** A change was applied. */
  void changed(HistoryEvent event);

  /** Something about this node itself: leadership, suspicion, stepping down. */
  void said(String line);

  /** This, and somebody else who hears of each change. */
  default Journal and(Consumer<HistoryEvent> listener) {
    Journal first = this;
    return new Journal() {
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
  Journal SILENT =
      new Journal() {
        @Override
        public void changed(HistoryEvent event) {}

        @Override
        public void said(String line) {}
      };
}
