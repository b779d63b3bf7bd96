package io.baton.cli;

import static io.baton.cli.Samples.AT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.baton.cli.output.Terminal;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.ExplainResponse;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.HeldBack;
import io.baton.proto.v1.Incident;
import io.baton.proto.v1.IncidentCause;
import io.baton.proto.v1.ListEventsResponse;
import io.baton.proto.v1.Member;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests how {@code explain}, {@code status}, {@code history} and {@code timeline} show incidents.
 */
@Timeout(30)
final class IncidentOutputTest {
  private static final long DAY = 86_400_000;

  private final FakeCoordinator coordinator = new FakeCoordinator();

  @AfterEach
  void stop() {
    coordinator.close();
  }

  @Test
  void explainBeginsWithTheCauseTheDowntimeAndTheChangeOfSettings() {
    Event change =
        Event.newBuilder()
            .setAtMillis(AT - 60_000)
            .setText("ttl changed from 5s to 20s")
            .setActor(Actor.newBuilder().setName("alice"))
            .build();
    coordinator.incidents =
        List.of(crash(AT + 60_000).setSettingsChange(change).build(), Samples.lostMember().build());

    assertThat(explain(""))
        .startsWith(
            """
            Latest incidents of scheduler:
            2026-11-21T08:07:57.980Z  downtime 1.2 s: the work crashed on sched-b
              exit status 137; the log of sched-b has more
              Action: restarted the work
              Before it, at 2026-11-21T08:05:57.980Z by alice: ttl changed from 5s to 20s
            2026-11-21T08:06:52.920Z  downtime at most 5.4 s: sched-a stopped renewing its lease
            """);
  }

  @Test
  void fiveFailuresFitOneScreenHoweverManyPlannedHandoversFollowed() {
    List<Incident> all = new ArrayList<>();
    IntStream.range(0, 40)
        .forEach(i -> all.add(crash(AT + DAY).setPlanned(true).setCauseText("planned").build()));
    IntStream.range(0, 20)
        .forEach(i -> all.add(crash(AT).setDetail("frame < ".repeat(60)).build()));
    coordinator.incidents = all;

    List<String> screen = explain("").lines().limit(24).toList();

    assertThat(screen).filteredOn(line -> line.contains("crashed")).hasSizeGreaterThanOrEqualTo(5);
    assertThat(screen).anyMatch(line -> line.contains("baton history scheduler --handovers"));
  }

  @Test
  void explainHasTheWholeRecordInJsonBesideItsEarlierFields() {
    coordinator.incidents = List.of(crash(AT).build());

    JsonObject json = JsonParser.parseString(explain(" -o json")).getAsJsonObject();

    assertThat(json.get("holder").getAsString()).isEqualTo("sched-b");
    assertThat(String.valueOf(json.get("incidents"))).contains("\"minDowntimeMillis\":1200");
  }

  @Test
  void aClusterThatRecordsNoIncidentsIsNotSaidToHaveHadNone() {
    coordinator.incidents = null;
    coordinator.history = List.of(Samples.failedOver());

    assertThat(explain("")).startsWith("Incidents are unknown").contains("held by sched-b");
    assertThat(run("history --handovers")).containsPattern("SESSION_EXPIRED +unknown");
  }

  @Test
  void theHandoversHaveTheRecordedDowntimeAndIncludeRestarts() {
    coordinator.incidents = List.of(crash(AT + 60_000).build(), Samples.lostMember().build());
    coordinator.history = List.of(Samples.failedOver());

    assertThat(run("history scheduler --handovers -o wide").lines())
        .satisfiesExactly(
            header -> assertThat(header).contains("DOWNTIME").doesNotContain("FREED"),
            lost -> assertThat(lost).containsPattern("sched-b +MEMBER_LOST +at most 5.4 s"),
            restart -> assertThat(restart).containsPattern("WORK_CRASHED +1.2 s .*status 137"));
    assertThat(run("history --handovers --member sched-a")).doesNotContain("WORK_CRASHED");
    assertThat(run("history --handovers -n 1")).doesNotContain("MEMBER_LOST");
    assertThat(run("history --handovers -o json")).contains("silentMillis", "at most 5.4 s");
  }

  @Test
  void theTimelineShowsNoMemberAsActiveDuringAnIncident() {
    long now = System.currentTimeMillis();
    coordinator.incidents = List.of(crash(now - 30 * 60_000 - 30_000).build());
    coordinator.replies(
        ListEventsResponse.newBuilder()
            .addEvents(Samples.event(52, "LEASE_GRANTED", "sched-b", 52, Cause.CAUSE_JOINED, 0))
            .addEvents(Samples.event(53, "LEASE_STARTED", "sched-b", 52, Cause.CAUSE_JOINED, 0))
            .build());

    assertThat(run("timeline scheduler"))
        .containsPattern("sched-b +#+x#+\n")
        .containsPattern("WORK_CRASHED +1.2 s")
        .doesNotContain("FREE FOR");
  }

  @Test
  void theStatusNamesARecentIncidentAndALostMember() {
    Member.Builder lost =
        Member.newBuilder()
            .setId("sched-a")
            .setGoneAtMillis(AT)
            .setGoneCause(Cause.CAUSE_SESSION_EXPIRED);

    assertThat(
            status(
                List.of(
                    group("scheduler").setLastIncident(Samples.lostMember()).addLostMembers(lost),
                    group("calm").setLastIncident(crash(AT - 2 * DAY)))))
        .contains("downtime at most 5.4 s: sched-a stopped renewing", "baton explain scheduler")
        .contains("Lost: sched-a at 2026-11-21T08:06:57.980Z (SESSION_EXPIRED)")
        .doesNotContain("crashed");
  }

  @Test
  void theStatusCountsTheIncidentsOfManyGroups() {
    String status =
        status(
            IntStream.range(0, 50)
                .mapToObj(i -> group("g" + i).setLastIncident(crash(AT - i)))
                .toList());

    assertThat(status.lines()).filteredOn(line -> line.contains("crashed")).hasSize(10);
    assertThat(status).contains("40 more groups had an incident");
  }

  @Test
  void theStatusSaysWhenTheWaitAfterARestoreEnds() {
    Group.Builder restored =
        group("pay")
            .setRestoreWaitMillis(42_000)
            .addHeldBack(HeldBack.newBuilder().setRule("RESTORED"));

    assertThat(status(List.of(restored))).contains("in 42.00 s, at 2026-11-21T08:07:39.980Z");
  }

  private static Incident.Builder crash(long atMillis) {
    return Incident.newBuilder()
        .setGroup("scheduler")
        .setId(70)
        .addSlots(0)
        .setCause(IncidentCause.INCIDENT_CAUSE_WORK_CRASHED)
        .setMember("sched-b")
        .setEpoch(52)
        .setDetail("exit status 137")
        .setLastWorkedAtMillis(atMillis)
        .setStoppedAtMillis(atMillis)
        .setDetectedAtMillis(atMillis)
        .setResumedAtMillis(atMillis + 1_200)
        .setMinDowntimeMillis(1_200)
        .setSuccessor("sched-b")
        .setSuccessorEpoch(52)
        .setDowntimeText("1.2 s")
        .setCauseText("the work crashed on sched-b")
        .setActionText("restarted the work");
  }

  private static Group.Builder group(String name) {
    return Group.newBuilder().setName(name);
  }

  private String status(List<Group.Builder> groups) {
    GetStatusResponse.Builder status =
        GetStatusResponse.newBuilder().setAtMillis(AT).setLeaderId("n1");
    groups.forEach(status::addGroups);
    coordinator.replies(status.build());
    return run("status -o wide");
  }

  private String explain(String options) {
    coordinator
        .replies(ExplainResponse.newBuilder().setHolder("sched-b").build())
        .replies(GetStatusResponse.newBuilder().setLeaderId("n1").build());
    return run("explain scheduler" + options);
  }

  private String run(String line) {
    Terminal screen =
        new Terminal(true, StandardCharsets.US_ASCII, () -> new Terminal.Size(24, 100));
    CommandRun run =
        CommandRun.on(
            line.startsWith("explain") ? screen : Terminal.NONE,
            (line + " -e " + coordinator.address()).split(" "));
    assertThat(run.code()).as(run.err()).isZero();
    return run.out();
  }
}
