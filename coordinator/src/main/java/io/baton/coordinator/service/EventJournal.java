package io.baton.coordinator.service;

import io.baton.coordinator.state.model.HistoryEvent;
import java.util.function.Consumer;

/**
 * Receives a coordinator's state changes and status messages, and logs one line for each. Called on the core thread.
 */
public interface EventJournal {
  /**
   * Logs a change that was applied to the state.
   */
  void changed(HistoryEvent event);

  /**
   * Logs a message about this coordinator itself, such as a change of leadership.
   */
  void said(String line);

  /**
   * Returns a journal that writes to this one, and also passes each change to the listener.
   */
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

  /**
   * A journal that discards everything.
   */
  EventJournal SILENT =
      new EventJournal() {
        @Override
        public void changed(HistoryEvent event) {}

        @Override
        public void said(String line) {}
      };
}
