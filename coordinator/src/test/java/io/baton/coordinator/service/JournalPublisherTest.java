package io.baton.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.command.Round;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.HistoryEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Tests that new events are logged one by one, while replayed events get a single summary. */
class JournalPublisherTest {
  private final List<String> lines = new ArrayList<>();
  private final HeardLog log = new HeardLog();
  private final JournalPublisher news = new JournalPublisher(log, new Lines());

  @Test
  void whatWasCommittedBeforeALeaderWasHeardIsCountedAndNotTold() {
    news.applied(3, 10, events(20, 21));
    log.hears(3, 12);
    news.applied(3, 11, events());
    news.applied(3, 12, events(22));
    news.applied(3, 13, events(23));

    assertThat(lines)
        .containsExactly(
            "Caught up with the Raft log: replayed events=3 up to revision=22", "revision 23");
  }

  @Test
  void whatEarlierLeadersLeftIsOfThePastThoughItIsCommittedLater() {
    log.hears(4, 10);
    news.listen();
    news.applied(3, 11, events(30));
    news.applied(4, 12, events());
    news.applied(4, 13, events(31));

    assertThat(lines)
        .containsExactly(
            "Caught up with the Raft log: replayed events=1 up to revision=30", "revision 31");
  }

  @Test
  void aNewClusterHasNoPast() {
    log.hears(1, 0);
    news.applied(1, 0, events());
    news.applied(1, 1, events(1));

    assertThat(lines).containsExactly("revision 1");
  }

  @Test
  void whoHasCaughtUpIsNeverBehindAgain() {
    log.hears(3, 10);
    news.applied(3, 10, events());
    log.hears(5, 40);
    news.listen();
    news.applied(3, 11, events(7));

    assertThat(lines).containsExactly("revision 7");
  }

  private static List<HistoryEvent> events(long... revisions) {
    List<HistoryEvent> events = new ArrayList<>();
    for (long revision : revisions) {
      events.add(
          new HistoryEvent(
              revision,
              1,
              HistoryEvent.Type.LEASE_GRANTED,
              "orders",
              "db-1",
              0,
              revision,
              1,
              null,
              Actor.SYSTEM,
              List.of(),
              0,
              Map.of()));
    }
    return events;
  }

  private final class Lines implements EventJournal {
    @Override
    public void changed(HistoryEvent event) {
      lines.add("revision " + event.revision());
    }

    @Override
    public void said(String line) {
      lines.add(line);
    }
  }

  /** A follower's log. The test controls when it learns the leader's commit index. */
  private static final class HeardLog implements ReplicatedLog {
    private long term;
    private OptionalLong committed = OptionalLong.empty();

    void hears(long leadersTerm, long committedIndex) {
      term = leadersTerm;
      committed = OptionalLong.of(committedIndex);
    }

    @Override
    public OptionalLong committedByLeader() {
      return committed;
    }

    @Override
    public LogStatus status() {
      return new LogStatus(LogStatus.RaftRole.FOLLOWER, term, "n2", 0, 0, 0, List.of());
    }

    @Override
    public void propose(Round round) {}

    @Override
    public void stepDown(String why) {}

    @Override
    public void transferLeadership(String why) {}
  }
}
