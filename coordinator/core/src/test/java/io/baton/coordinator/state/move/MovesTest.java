package io.baton.coordinator.state.move;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.Scenario;
import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.HistoryRetention;
import io.baton.coordinator.state.model.Lifetime.Name;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.move.Move.Status;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the phases and outcomes of moves, with the real state machine. Member a holds the role. */
final class MovesTest {
  private static final Name A = Name.member("g", "a");
  private static final String HANDS_OVER = "stopped a g; started b g unconfirmed=1";
  private static final String B_FAILS = "lapsed b g because=SERVICE_FAILED; stopped b g";

  private final Scenario scenario = new Scenario();
  private final List<HistoryEvent> events = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(ints = {6, 7})
  void aSwitchoverSucceedsOnlyOnceTheStartIsConfirmed(int level) {
    play("level " + level);
    pair("");
    assertThat(statusAfter("switchover g")).isEqualTo(Status.RELEASING);
    assertThat(statusAfter("stopped a g")).isEqualTo(Status.STARTING);
    assertThat(statusAfter("started b g unconfirmed=1")).isEqualTo(Status.CONFIRMING);
    assertThat(statusAfter("started b g")).isEqualTo(Status.SUCCEEDED);
    assertThat(statusAfter("crash b")).isEqualTo(Status.SUCCEEDED);
  }

  @ParameterizedTest
  @CsvSource({
    "abort-handover g, ABORTED",
    "overdue g, RELEASING",
    "overdue g; overdue g, STOP_OVERDUE",
    "overdue g; overdue g; force-handover g, REVOKED",
    "force-handover g; force g; started b g, FORCED",
    "crash a; started b g, FORCED",
    "delete g; stopped a g, FAILED",
    "leave b g; stopped a g; started a g, RETURNED",
    "stopped a g; releasing b g because=LEFT; started b g, STARTING",
    "stopped a g; started b g unconfirmed=1; releasing b g because=LEFT; started b g, STARTING"
  })
  void aSwitchoverThatHasBegunHasThisStatus(String commands, Status expected) {
    pair("");
    assertThat(statusAfter("switchover g; " + commands)).isEqualTo(expected);
  }

  @Test
  void aReturnNamesTheSuccessorThatFailed() {
    pair("");
    play("switchover g; " + HANDS_OVER + "; " + B_FAILS);

    assertThat(statusAfter("started a g")).isEqualTo(Status.RETURNED);
    assertThat(switchover().failedStarts())
        .singleElement()
        .extracting(Move.FailedStart::member, Move.FailedStart::cause)
        .containsExactly("b", ChangeCause.SERVICE_FAILED);
  }

  @ParameterizedTest
  @CsvSource({
    "renew a, WAITING",
    "create other; delete other, WAITING",
    "leave b g, WAITING",
    "ready b g READY, RELEASING",
    "over g SWITCHOVER number=0, DROPPED",
    "abort-handover g, DROPPED",
    "switchover g to=b wait=9000, SUPERSEDED",
    "open c; join c g c READY; switchover g to=c, SUPERSEDED",
    "revoke g, SUPERSEDED",
    "crash a, SUPERSEDED",
    "delete g, FAILED"
  })
  void aSwitchoverThatWaitsForItsTargetHasThisStatus(String commands, Status expected) {
    pair("");
    play("ready b g SYNCING");
    events.clear();
    assertThat(statusAfter("switchover g to=b wait=30000; " + commands)).isEqualTo(expected);
  }

  @Test
  void anotherSlotDoesNotCompleteASwitchover() {
    pair("mode=N_ACTIVE slots=2");
    play("open c; join c g c READY");
    events.clear();
    assertThat(statusAfter("switchover g slot=0; started b g slot=1")).isEqualTo(Status.RELEASING);
  }

  @Test
  void theRetainedHistoryAndTheStateShowAnOldSuccess() {
    pair("");
    play("switchover g; " + HANDS_OVER + "; started b g");
    events.removeIf(event -> !HistoryRetention.isRetained(event, null));

    assertThat(switchover().status()).isEqualTo(Status.SUCCEEDED);
    assertThat(Moves.find(scenario.state(), "g", events, 1)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDrainWaitsForItsSuccessorEvenIfItIsRepeated(boolean repeated) {
    pair("");
    play("drain g a; " + HANDS_OVER);
    if (repeated) {
      events.clear();
    }
    assertThat(remaining()).containsExactly(Status.CONFIRMING);
    play("started b g");
    assertThat(remaining()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {6, 7})
  void aDrainIsNotCompleteWhileAConfirmedSuccessorExits(int level) {
    play("level " + level);
    pair("");
    play(
        "drain g a; "
            + HANDS_OVER
            + "; started b g; ready b g SYNCING; releasing b g because=LEFT");
    assertThat(remaining()).containsExactly(Status.STARTING);
    play("stopped b g; leave b g");
    assertThat(remaining()).containsExactly(Status.RETURNED);
  }

  @ParameterizedTest
  @CsvSource({
    "abort-handover g member=a, ABORTED",
    "undrain g a, ABORTED",
    "leave b g, WAITING",
    "overdue g; overdue g, STOP_OVERDUE",
    HANDS_OVER + "; " + B_FAILS + ", RETURNED"
  })
  void aDrainGivesUpOnlyOnWhatItDoesNotRetry(String commands, Status expected) {
    pair("");
    play("drain g a; " + commands);
    assertThat(remaining()).containsExactly(expected);
  }

  @Test
  void aDrainIsNotCompleteWhileItsSuccessorRestartsInPlace() {
    pair("");
    play("drain g a; " + HANDS_OVER + "; started b g; conditions b g WORK/STARTING restarts=1");
    assertThat(remaining()).containsExactly(Status.CONFIRMING);
  }

  @Test
  void aDrainReportsTheForcedStopsOfItsOwnMembers() {
    pair("");
    play("drain g a; force-handover g; force g; started b g");

    assertThat(moves().ofDrain(A).completed())
        .singleElement()
        .satisfies(move -> assertThat(move.forcedStop().orElseThrow()).contains("within one TTL"));
    assertThat(moves().ofDrain(Name.member("g", "b")).completed()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"mode=N_ACTIVE slots=2 min-active=1", "mode=ALL_ACTIVE"})
  void aDrainThatNeedsNoSuccessorEndsWithTheStop(String spec) {
    pair(spec);
    play("started b g slot=1; drain g a; stopped a g slot=0");
    assertThat(remaining()).isEmpty();
  }

  @Test
  void aDrainWaitsOutALockDelay() {
    pair("lock-delay=5000");
    play("drain g a; force-handover g; force g");
    assertThat(remaining()).containsExactly(Status.VACANT);
  }

  @Test
  void aDrainFailsIfNoCopyCatchesUp() {
    pair("set.REPLICATION=2");
    play("drain g a; replica a g 20 final=1; stopped a g; replica a g 20; replica b g 10");
    assertThat(remaining()).containsExactly(Status.VACANT);
    play("over g CATCH_UP");
    assertThat(remaining()).containsExactly(Status.RETURNED);
  }

  @Test
  void aHolderIsBlockedOnlyIfEachSuccessorHasAnObstacle() {
    pair("");
    play("obstacle b g CANNOT_START; drain g a");
    Move move = moves().ofDrain(A).remaining().getFirst();
    assertThat(moves().blockedSuccessors(move, A)).extracting(Member::id).containsExactly("b");

    play("open c; join c g c SYNCING");
    assertThat(moves().blockedSuccessors(move, A)).isEmpty();
  }

  private void pair(String spec) {
    String gather = spec.contains("ALL_ACTIVE") ? "" : "set.GATHER=0 ";
    play("create g " + gather + spec + "; open a; join a g a READY releases=1");
    boolean replicated = scenario.state().requireGroup("g").replication() != null;
    play(replicated ? "replica a g 10; replica a g 10 follows=1; started a g" : "started a g");
    play("open b; join b g b READY releases=1");
    if (replicated) {
      play("replica b g 10 follows=1");
    }
    events.clear();
  }

  private void play(String commands) {
    for (String command : commands.split("; ", -1)) {
      scenario.continueWith("> " + command.strip());
      events.addAll(scenario.events());
    }
  }

  private Status statusAfter(String commands) {
    play(commands);
    return switchover().status();
  }

  private List<HistoryEvent> eventsOfGroup() {
    return events.stream().filter(event -> event.group().equals("g")).toList();
  }

  private Move switchover() {
    return Moves.find(scenario.state(), "g", eventsOfGroup(), events.getFirst().revision())
        .orElseThrow();
  }

  private Moves moves() {
    return new Moves(scenario.state(), scenario.state().requireGroup("g"), eventsOfGroup());
  }

  private List<Status> remaining() {
    return moves().ofDrain(A).remaining().stream().map(Move::status).toList();
  }
}
