package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.ListEventsRequest;
import io.baton.proto.v1.ListEventsResponse;
import io.grpc.Status;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the requests that {@code baton history} sends, and which events it shows. */
@Timeout(30)
class HistoryTest {
  private static final long SECOND = 1_000;
  private static final long HOUR = 3_600 * SECOND;

  private final FakeCoordinator coordinator = new FakeCoordinator();

  @AfterEach
  void stop() {
    coordinator.close();
  }

  @ParameterizedTest
  @CsvSource({
    "history scheduler",
    "history --group scheduler",
    "history scheduler --group scheduler",
  })
  void theGroupCanBeAnArgumentOrAnOption(String line) {
    coordinator.replies(ListEventsResponse.getDefaultInstance());

    run(line);

    assertThat(sentRequests()).extracting(ListEventsRequest::getGroup).containsExactly("scheduler");
  }

  @Test
  void warnsIfAGroupWithoutHistoryDoesNotExist() {
    coordinator
        .replies(ListEventsResponse.getDefaultInstance())
        .refuses(
            Status.Code.NOT_FOUND, ErrorCode.ERROR_CODE_NOT_FOUND, "name", "there is no group");

    CommandRun run = run("history shceduler");

    assertThat(run.code()).isZero();
    assertThat(run.err())
        .isEqualTo("baton: there is no group \"shceduler\" at present; see: baton groups\n");
  }

  @Test
  void rejectsTwoDifferentGroups() {
    CommandRun run = CommandRun.of("history", "a", "--group", "b", "-e", coordinator.address());

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.err()).isEqualTo("baton: specify at most one group, not both a and b\n");
  }

  @Test
  void filtersEventsByCause() {
    coordinator.replies(
        page(
            0,
            event(14, Cause.CAUSE_FORCED, 4),
            event(13, Cause.CAUSE_STOPPED, 3),
            event(12, Cause.CAUSE_SESSION_EXPIRED, 2),
            event(11, Cause.CAUSE_UNSPECIFIED, 1)));

    assertThat(shownRevisions("history --cause FORCED,session-expired")).containsExactly(12L, 14L);
    assertThat(shownRevisions("history --cause FORCED --cause STOPPED")).containsExactly(13L, 14L);
  }

  @Test
  void filtersHandoversByTheCauseOfTheHandover() {
    coordinator.replies(
        page(0, Samples.handedOver(), Samples.failedOver(), event(12, Cause.CAUSE_FAILOVER, 2)));

    assertThat(shownRevisions("history --handovers")).containsExactly(53L, 60L);
    assertThat(shownRevisions("history --handovers --cause FAILOVER")).containsExactly(60L);
  }

  @Test
  void filteringContinuesPastPagesWithoutAMatch() {
    coordinator
        .replies(page(90, event(100, Cause.CAUSE_STOPPED, 9)))
        .replies(page(80))
        .replies(page(70, event(80, Cause.CAUSE_FORCED, 8), event(79, Cause.CAUSE_FORCED, 7)))
        .replies(page(0, event(70, Cause.CAUSE_FORCED, 6)));

    assertThat(shownRevisions("history --cause FORCED")).containsExactly(70L, 79L, 80L);
    assertThat(sentRequests())
        .extracting(ListEventsRequest::getFromRevision)
        .containsExactly(0L, 90L, 80L, 70L);
    assertThat(sentRequests()).extracting(ListEventsRequest::getLimit).containsOnly(1_000);
  }

  @Test
  void stopsReadingAtTheLimit() {
    coordinator.replies(
        page(
            70,
            event(80, Cause.CAUSE_FORCED, 8),
            event(79, Cause.CAUSE_FORCED, 7),
            event(78, Cause.CAUSE_FORCED, 6)));

    CommandRun run = run("history --cause FORCED --limit 2 -o json");

    assertThat(revisions(run)).containsExactly(79L, 80L);
    assertThat(sentRequests()).hasSize(1);
  }

  @Test
  void printsTheTruncationNoticeOnlyWhenShowingTheNewestEvents() {
    coordinator.replies(
        page(82, event(80, Cause.CAUSE_FORCED, 1), event(81, Cause.CAUSE_FORCED, 2)));

    String line = "history --limit 2 --since 2026-11-21T08:00:00Z";
    assertThat(run(line).err()).contains("only the newest 2 events");
    assertThat(run(line + " --from-revision 80").err()).doesNotContain("only the newest 2 events");
  }

  @Test
  void stopsReadingAtTheSinceTime() {
    coordinator.replies(
        page(
            70,
            event(82, Cause.CAUSE_FORCED, 10),
            // The next leader's clock was behind.
            event(81, Cause.CAUSE_FORCED, -1),
            event(80, Cause.CAUSE_FORCED, 2),
            Samples.event(79, "LEASE_ENDED", "sched-a", 4, Cause.CAUSE_FORCED, -HOUR)));

    assertThat(shownRevisions("history --since 2026-11-21T08:06:57.980Z"))
        .containsExactly(80L, 82L);
    assertThat(sentRequests()).hasSize(1);
  }

  @Test
  void aDurationCountsBackFromNow() {
    long now = System.currentTimeMillis();
    coordinator.replies(
        page(
            0,
            event(9, Cause.CAUSE_FORCED, 0).toBuilder().setAtMillis(now - HOUR / 2).build(),
            event(8, Cause.CAUSE_FORCED, 0).toBuilder().setAtMillis(now - HOUR * 2).build()));

    assertThat(shownRevisions("history --since 1h")).containsExactly(9L);
    assertThat(shownRevisions("history --since 3h")).containsExactly(8L, 9L);
  }

  @Test
  void warnsIfTheRequestedPeriodWasCompacted() {
    Event oldest = event(78, Cause.CAUSE_FORCED, 5);
    coordinator.replies(page(0, oldest).toBuilder().setCompactedRevision(77).build());

    assertThat(run("history --since 2026-11-21T08:00:00Z").err())
        .isEqualTo(
            "baton: the history starts at 2026-11-21T08:07:02.980Z; events up to revision 77 have"
                + " been compacted\n");
    assertThat(run("history --since 2026-11-21T09:00:00Z").err()).isEmpty();
  }

  @Test
  void warnsIfOlderEventsAreOnlyPartlyRetained() {
    Event oldest = event(78, Cause.CAUSE_FORCED, 5);
    coordinator.replies(
        page(0, oldest).toBuilder().setCompactedRevision(77).setLastingRevision(3).build());

    assertThat(run("history --since 2026-11-21T08:00:00Z").err())
        .startsWith(
            "baton: up to revision 77, the history retains only changes of the active member")
        .endsWith("the oldest retained event is at revision 3\n");
    assertThat(run("history --since 2026-11-21T09:00:00Z").err()).isEmpty();
  }

  @Test
  void ignoresARetainedHistoryThatStartsAfterTheCompactedRevision() {
    Event oldest = event(78, Cause.CAUSE_FORCED, 5);
    coordinator.replies(
        page(0, oldest).toBuilder().setCompactedRevision(77).setLastingRevision(90).build());

    assertThat(run("history --since 2026-11-21T08:00:00Z").err())
        .startsWith("baton: the history starts at");
  }

  @Test
  void fromRevisionReadsTheOldestEventsFirst() {
    coordinator
        .replies(page(13, event(11, Cause.CAUSE_FORCED, 1), event(12, Cause.CAUSE_STOPPED, 2)))
        .replies(page(0, event(13, Cause.CAUSE_FORCED, 3)));

    assertThat(shownRevisions("history --from-revision 11 --cause FORCED"))
        .containsExactly(11L, 13L);
    assertThat(sentRequests()).extracting(ListEventsRequest::getNewestFirst).containsOnly(false);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--cause SNEEZED | 'SNEEZED' is not a valid cause; use one of REQUESTED, SWITCHOVER,",
        "--since tuesday | 'tuesday' is not a valid time; use 30m, 1d, yesterday, 08:15 or",
        "--since 2026-13-01T00:00:00Z | is not a valid time",
        "--limit 0 | --limit: 0 must be at least 1",
        "--limit -3 | --limit: -3 must be at least 1",
      })
  void rejectsInvalidOptions(String options, String message) {
    CommandRun run = run("history " + options);

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.err()).contains(message);
    assertThat(coordinator.requests).isEmpty();
  }

  private CommandRun run(String line) {
    return CommandRun.of((line + " -e " + coordinator.address()).split(" "));
  }

  private List<ListEventsRequest> sentRequests() {
    return coordinator.requests(ListEventsRequest.class);
  }

  private List<Long> shownRevisions(String line) {
    CommandRun run = run(line + " -o json");
    assertThat(run.err()).isEmpty();
    assertThat(run.code()).isZero();
    return revisions(run);
  }

  private static List<Long> revisions(CommandRun run) {
    return JsonParser.parseString(run.out()).getAsJsonArray().asList().stream()
        .map(event -> event.getAsJsonObject().get("revision").getAsLong())
        .toList();
  }

  private static ListEventsResponse page(long next, Event... events) {
    return ListEventsResponse.newBuilder()
        .setRevision(100)
        .setNextRevision(next)
        .addAllEvents(List.of(events))
        .build();
  }

  private static Event event(long revision, Cause cause, long seconds) {
    return Samples.event(revision, "LEASE_ENDED", "sched-a", 4, cause, seconds * SECOND);
  }
}
