package io.baton.cli.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.cli.text.Display;
import io.baton.operator.internal.TimeFormats;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.Incident;
import io.baton.proto.v1.IncidentCause;
import io.baton.proto.v1.Site;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the timeline diagram with short histories. The complete diagrams are in {@code golden}. */
class TimelineTest {
  private static final long START = Instant.parse("2026-11-21T08:00:00Z").toEpochMilli();
  private static final long MINUTE = 60_000;

  private final List<Event> events = new ArrayList<>();
  private final List<Incident> incidents = new ArrayList<>();
  private long minute;
  private long compacted;

  @Test
  void aFailoverAReturnAndADrain() throws IOException {
    created();
    joined("sched-a", "SYNCING").joined("sched-b", "READY").joined("sched-c", "READY");
    at(2).readiness("sched-a", "READY");
    at(3).granted("sched-a", "", Cause.CAUSE_FREE_SLOT, 0);
    at(20).gone("sched-a").ended("sched-a", Cause.CAUSE_SESSION_EXPIRED, 0);
    granted("sched-b", "sched-a", Cause.CAUSE_SESSION_EXPIRED, 0);
    lost("sched-a", "sched-b", List.of(0));
    at(25).joined("sched-a", "SYNCING");
    at(30).readiness("sched-a", "READY");
    at(35).revoked("sched-b", Cause.CAUSE_DRAINED, 0).drained("sched-b");
    at(36).ended("sched-b", Cause.CAUSE_STOPPED, 0);
    granted("sched-a", "sched-b", Cause.CAUSE_DRAINED, 0);
    at(40).readiness("sched-c", "UNHEALTHY");
    at(50).revoked("sched-a", Cause.CAUSE_REVOKED, 0);
    at(51).ended("sched-a", Cause.CAUSE_STOPPED, 0);

    assertGolden("timeline.txt", diagram(60, 60, 80, false));
    assertGolden("timeline-blocks.txt", diagram(60, 60, 80, true));
  }

  @Test
  void omitsMembersThatWereGoneForTheWholePeriod() {
    created();
    joined("old", "READY").joined("new", "READY");
    at(5).gone("old");
    at(30).gone("new");

    assertThat(rows(20, 40, 60))
        .containsExactly("new        --------------------....................");
  }

  @Test
  void aResumedLeaseIsActiveAgain() {
    created();
    joined("a", "READY").granted("a", "", Cause.CAUSE_FREE_SLOT, 0);
    at(10).ended("a", Cause.CAUSE_SESSION_EXPIRED, 0).gone("a");
    at(20)
        .joined("a", "READY")
        .lease("LEASE_RESUMED", "a", Cause.CAUSE_UNSPECIFIED, 0, epoch("a", 0));

    assertThat(row("a", cells(new long[] {0, 10, 20, 30}))).isEqualTo("#.#");
  }

  @Test
  void aLeaseWhoseGrantWasLostInARestoreBeginsWithItsResumption() {
    created();
    joined("a", "READY");
    at(10).lease("LEASE_RESUMED", "a", Cause.CAUSE_UNSPECIFIED, 0, 99);
    at(20).lease("LEASE_ENDED", "a", Cause.CAUSE_STOPPED, 0, 99);

    assertThat(row("a", cells(new long[] {0, 10, 20, 30}))).isEqualTo("-#-");
  }

  @Test
  void startsReleasesAndAbortsAreShown() {
    created();
    joined("a", "READY").joined("b", "READY").grantedOnly("a", "", Cause.CAUSE_FREE_SLOT, 0);
    long epoch = epoch("a", 0);
    at(10).lease("LEASE_STARTED", "a", Cause.CAUSE_UNSPECIFIED, 0, epoch);
    at(20).lease("LEASE_RELEASE_REQUESTED", "a", Cause.CAUSE_SWITCHOVER, 0, epoch);
    at(30).lease("LEASE_RELEASE_ABORTED", "a", Cause.CAUSE_REQUESTED, 0, epoch);
    at(40).lease("LEASE_RELEASE_REQUESTED", "a", Cause.CAUSE_SWITCHOVER, 0, epoch);
    events.add(
        at(50).event("LEASE_ENDED", "a").setEpoch(epoch).putDetails("stop", "forced").build());
    granted("b", "a", Cause.CAUSE_SWITCHOVER, 0);

    assertThat(row("a", cells(new long[] {0, 10, 20, 30, 40, 50, 60}))).isEqualTo("<#>#>-");
    assertThat(diagram(60, 60, 80, false)).contains("< STARTING   > RELEASING");
  }

  @Test
  void aRestoreEndsEveryLease() {
    created();
    joined("a", "READY").granted("a", "", Cause.CAUSE_FREE_SLOT, 0);
    events.add(
        Event.newBuilder()
            .setType("CLUSTER_RESTORED")
            .setRevision(events.size() + 1)
            .setAtMillis(START + 10 * MINUTE)
            .build());
    at(20).joined("a", "READY");

    assertThat(row("a", cells(new long[] {10, 20, 30}))).isEqualTo(".-");
  }

  @Test
  void aColumnShowsTheStateThatLastedLongest() {
    created();
    joined("a", "READY");
    at(8).readiness("a", "UNHEALTHY");
    at(12).readiness("a", "READY");
    at(23).readiness("a", "SYNCING");

    assertThat(row("a", cells(new long[] {0, 10, 20, 30}))).isEqualTo("--~");
  }

  @Test
  void aShardedGroupShowsSlotCounts() throws IOException {
    created();
    joined("orders-a", "READY").joined("orders-b", "READY");
    IntStream.range(0, 8).forEach(slot -> granted("orders-a", "", Cause.CAUSE_FREE_SLOT, slot));
    at(30);
    for (int slot : new int[] {0, 1, 2, 5}) {
      ended("orders-a", Cause.CAUSE_STOPPED, slot);
      granted("orders-b", "orders-a", Cause.CAUSE_REBALANCED, slot);
    }
    at(45).gone("orders-a");
    for (int slot : new int[] {3, 4, 6, 7}) {
      ended("orders-a", Cause.CAUSE_SESSION_EXPIRED, slot);
    }

    lost("orders-a", "", List.of(3, 4, 6, 7));
    assertGolden("timeline-sharded.txt", diagram(60, 60, 80, false));
  }

  @Test
  void notesThatTheHistoryWasCompacted() throws IOException {
    compacted = 70;
    at(10).readiness("other", "READY");
    at(20);
    lease("LEASE_ENDED", "sched-a", Cause.CAUSE_SESSION_EXPIRED, 0, 7).gone("sched-a");
    granted("sched-b", "sched-a", Cause.CAUSE_SESSION_EXPIRED, 0);

    assertGolden("timeline-compacted.txt", diagram(60, 30, 80, false));
  }

  @Test
  void nothingIsMissingIfTheGroupWasCreatedAfterTheCompaction() {
    compacted = 70;
    at(10);
    created();
    joined("a", "READY");

    assertThat(diagram(60, 20, 80, false)).doesNotContain("history starts at").doesNotContain("?");
  }

  @Test
  void aRetainedGrantWithoutItsStartLeavesTheStateUnknown() {
    created();
    joined("a", "READY").joined("b", "READY");
    at(10).grantedOnly("b", "a", Cause.CAUSE_SESSION_EXPIRED, 0);
    at(20).gone("b");
    compacted = events.size();

    assertThat(rows(0, 40, 60))
        .containsExactly(
            "a          " + "?".repeat(40), "b          " + "?".repeat(20) + ".".repeat(20));
  }

  @Test
  void aDrainedHostDrainsItsMembers() {
    created();
    joined("a", "READY").joined("b", "READY");
    at(10);
    events.add(event("HOST_DRAINED", "").setGroup("").putDetails("host", "h1").build());
    at(20);
    events.add(event("HOST_UNDRAINED", "").setGroup("").putDetails("host", "h1").build());

    assertThat(rows(0, 30, 60))
        .containsExactly(
            "a          ----------dddddddddd----------",
            "b          ------------------------------");
  }

  @Test
  void aDrainedZoneDrainsItsMembers() {
    created();
    joined("a", "READY").joined("b", "READY");
    at(10);
    events.add(event("ZONE_DRAINED", "").setGroup("").putDetails("zone", "west").build());
    at(20);
    events.add(event("ZONE_UNDRAINED", "").setGroup("").putDetails("zone", "west").build());

    assertThat(rows(0, 30, 60))
        .containsExactly(
            "a          ------------------------------",
            "b          ----------dddddddddd----------");
  }

  @Test
  void ignoresOtherGroups() {
    created();
    joined("a", "READY");
    events.add(event("MEMBER_GONE", "a").setGroup("another").build());

    assertThat(rows(0, 10, 60)).containsExactly("a          " + "-".repeat(40));
  }

  @Test
  void aClockThatStepsBackKeepsTheOrderOfEvents() {
    created();
    joined("a", "READY").joined("b", "READY").granted("a", "", Cause.CAUSE_FREE_SLOT, 0);
    at(20).ended("a", Cause.CAUSE_STOPPED, 0);
    at(15).granted("b", "a", Cause.CAUSE_SWITCHOVER, 0);

    assertThat(row("b", cells(new long[] {0, 10, 20, 30}))).isEqualTo("--#");
  }

  @ParameterizedTest
  @CsvSource({
    "60,    60, 1m,    60",
    "60,    50, 2m,    30",
    "1440,  60, 30m,   48",
    "10080, 60, 3h,    56",
    "99999, 60, 48h,   35",
  })
  void aColumnSpansARoundDuration(long minutes, int atMost, String step, int columns) {
    TimeScale steps = TimeScale.between(START, START + minutes * MINUTE, atMost);

    assertThat(TimeFormats.setting(steps.stepMillis())).isEqualTo(step);
    assertThat(steps.count()).isEqualTo(columns);
    assertThat(steps.begin(steps.count())).isEqualTo(START + minutes * MINUTE);
    assertThat(steps.fromMillis()).isLessThanOrEqualTo(START);
  }

  @ParameterizedTest
  @ValueSource(ints = {50, 80, 200})
  void noLineOfTheDiagramExceedsTheRequestedWidth(int width) {
    created();
    joined("a-rather-long-name-of-a-member", "READY");

    assertThat(diagram(3_000, 3_000, width, false).lines())
        .filteredOn(line -> line.startsWith("a-rather") || line.strip().startsWith("|"))
        .allMatch(line -> line.length() <= width);
  }

  // Building a history

  private TimelineTest at(long minutes) {
    minute = minutes;
    return this;
  }

  private void lost(String member, String successor, List<Integer> slots) {
    long now = START + minute * MINUTE;
    incidents.addFirst(
        Incident.newBuilder()
            .addAllSlots(slots)
            .setCause(IncidentCause.INCIDENT_CAUSE_MEMBER_LOST)
            .setLeaseCause(Cause.CAUSE_SESSION_EXPIRED)
            .setMember(member)
            .setSuccessor(successor)
            .setLastWorkedAtMillis(now - 11_000)
            .setResumedAtMillis(successor.isEmpty() ? 0 : now)
            .setDowntimeText(successor.isEmpty() ? "at least 15 min" : "at most 11 s")
            .setCauseText(member + " was lost")
            .build());
  }

  private void created() {
    events.add(event("GROUP_CREATED", "").build());
  }

  private TimelineTest joined(String member, String readiness) {
    events.add(event("MEMBER_JOINED", member).putDetails("readiness", readiness).build());
    return this;
  }

  private TimelineTest readiness(String member, String readiness) {
    events.add(event("READINESS_CHANGED", member).putDetails("readiness", readiness).build());
    return this;
  }

  private TimelineTest gone(String member) {
    events.add(event("MEMBER_GONE", member).build());
    return this;
  }

  private TimelineTest drained(String member) {
    events.add(event("MEMBER_DRAINED", member).build());
    return this;
  }

  private void granted(String member, String previous, Cause cause, int slot) {
    grantedOnly(member, previous, cause, slot);
    lease("LEASE_STARTED", member, Cause.CAUSE_UNSPECIFIED, slot, epoch(member, slot));
  }

  private void grantedOnly(String member, String previous, Cause cause, int slot) {
    Event.Builder event = event("LEASE_GRANTED", member).setCause(cause).setSlot(slot);
    events.add(
        (previous.isEmpty() ? event : event.putDetails("previous", previous))
            .setEpoch(event.getRevision())
            .build());
  }

  private TimelineTest revoked(String member, Cause cause, int slot) {
    return lease("LEASE_REVOKED", member, cause, slot, epoch(member, slot));
  }

  private TimelineTest ended(String member, Cause cause, int slot) {
    return lease("LEASE_ENDED", member, cause, slot, epoch(member, slot));
  }

  private TimelineTest lease(String type, String member, Cause cause, int slot, long epoch) {
    events.add(event(type, member).setCause(cause).setSlot(slot).setEpoch(epoch).build());
    return this;
  }

  private long epoch(String member, int slot) {
    return events.stream()
        .filter(e -> e.getType().equals("LEASE_GRANTED"))
        .filter(e -> e.getMember().equals(member) && e.getSlot() == slot)
        .mapToLong(Event::getEpoch)
        .max()
        .orElseThrow();
  }

  private Event.Builder event(String type, String member) {
    return Event.newBuilder()
        .setRevision(compacted + events.size() + 1)
        .setAtMillis(START + minute * MINUTE)
        .setType(type)
        .setGroup("scheduler")
        .setMember(member);
  }

  // Rendering it

  private Timeline timeline(long now) {
    Map<String, Site> sites =
        Map.of(
            "a",
            Site.newBuilder().setHost("h1").build(),
            "b",
            Site.newBuilder().setHost("h2").setZone("west").build());
    return Timeline.of(
        new Timeline.History("scheduler", events, compacted, sites),
        incidents,
        START + now * MINUTE);
  }

  private String diagram(long minutes, long now, int width, boolean blocks) {
    return TimelineText.render(
        timeline(now),
        START + (now - minutes) * MINUTE,
        width,
        blocks,
        new Display(Math.max(width, 120), false));
  }

  private List<String> rows(long from, long to, int width) {
    return TimelineText.render(
            timeline(to),
            START + from * MINUTE,
            width,
            false,
            new Display(Math.max(width, 120), false))
        .lines()
        .skip(4)
        .takeWhile(line -> !line.startsWith("incidents"))
        .toList();
  }

  private Map<String, Timeline.Track> cells(long[] edges) {
    this.edges = edges;
    return timeline(edges[edges.length - 1]).rows();
  }

  private long[] edges = {};

  private String row(String member, Map<String, Timeline.Track> rows) {
    Timeline.Track row = Objects.requireNonNull(rows.get(member));
    StringBuilder cells = new StringBuilder();
    for (int i = 1; i < edges.length; i++) {
      long from = START + edges[i - 1] * MINUTE;
      long to = START + edges[i] * MINUTE;
      cells.append(row.dominantState(from, to, MemberState.ABSENT).symbol(false));
    }
    return cells.toString();
  }

  /**
   * Compares the output with a golden file. Also writes the output to {@code target/golden}, from
   * where it can be copied if the change is intended.
   */
  private static void assertGolden(String name, String printed) throws IOException {
    Path actualFile = Path.of("target", "golden", name);
    Files.createDirectories(actualFile.getParent());
    Files.writeString(actualFile, printed);
    try (InputStream file = TimelineTest.class.getResourceAsStream("/golden/" + name)) {
      assertThat(file).as("golden/" + name).isNotNull();
      assertThat(printed).isEqualTo(new String(file.readAllBytes(), StandardCharsets.UTF_8));
    }
  }
}
