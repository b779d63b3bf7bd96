package io.baton.simulation.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.command.Outcome;
import io.baton.coordinator.state.command.RequestId;
import io.baton.coordinator.state.model.Actor;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.model.HistoryLane;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.simulation.invariant.AcknowledgedIsInHistory;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class AcknowledgedIsInHistoryTest {
  private static final Command CREATE = new GroupCommand.CreateGroup("g", spec(3_000));
  private static final Command UPDATE = new GroupCommand.UpdateGroup("g", spec(5_000), 0);
  private static final Command SWITCHOVER = new OperatorCommand.Switchover("g", 0, "", "", 0);
  private static final Command DELETE = new GroupCommand.DeleteGroup("g", 0);

  private final SimHistory history = new SimHistory(List.of());
  private final AcknowledgedIsInHistory invariant = new AcknowledgedIsInHistory(history);

  /**
   * Sets up a history in which revision 1 creates a group, 2 grants a lease, 3 changes the TTL, 4
   * starts a switchover, and 5 and 6 delete the group.
   */
  AcknowledgedIsInHistoryTest() {
    history.append(
        List.of(
            event(1, HistoryEvent.Type.GROUP_CREATED, "one", 3_000),
            event(2, HistoryEvent.Type.LEASE_GRANTED, "system", 0),
            event(3, HistoryEvent.Type.GROUP_CHANGED, "two", 5_000),
            event(4, HistoryEvent.Type.LEASE_REVOKED, "three", 0),
            event(5, HistoryEvent.Type.GROUP_DELETED, "four", 0),
            event(6, HistoryEvent.Type.MEMBER_GONE, "four", 0)));
  }

  @Test
  void acknowledgedChangesAreFoundInTheHistory() {
    assertThat(invariant.onResponse(request("one", CREATE), stored(1, 1))).isTrue();
    assertThat(invariant.onResponse(request("two", UPDATE), stored(3, 3))).isTrue();
    assertThat(invariant.onResponse(request("three", SWITCHOVER), begun(4, 4))).isTrue();
    assertThat(invariant.onResponse(request("four", DELETE), done(6))).isTrue();
    assertThat(invariant.violation()).isNull();
  }

  @Test
  void updateThatChangesNothingIsAccepted() {
    assertThat(invariant.onResponse(request("later", UPDATE), stored(4, 3))).isFalse();
    assertThat(invariant.violation()).isNull();
  }

  @Test
  void updateThatRepeatsARestoredSpecIsAccepted() {
    restoreFrom(3);

    invariant.onResponse(request("later", UPDATE), stored(1_000, 3));

    assertThat(invariant.violation()).isNull();
  }

  @Test
  void responseThatRefersToASpecThatTheBackupLacksIsAViolation() {
    restoreFrom(2);

    invariant.onResponse(request("later", UPDATE), stored(1_000, 3));

    assertThat(invariant.violation()).contains("later received the response");
  }

  private void restoreFrom(long backupRevision) {
    history.onRestored(backupRevision);
    history.append(List.of(event(1_000, HistoryEvent.Type.CLUSTER_RESTORED, "system", 0)));
  }

  @Test
  void acknowledgedCreationMissingFromTheHistoryIsAViolation() {
    invariant.onResponse(request("late", CREATE), stored(1, 1));

    assertThat(invariant.violation())
        .contains("late received the response")
        .contains("GROUP_CREATED");
  }

  @Test
  void acknowledgedUpdateMissingFromTheHistoryIsAViolation() {
    invariant.onResponse(request("late", UPDATE), stored(2, 2));

    assertThat(invariant.violation())
        .contains("late received the response")
        .contains("LEASE_GRANTED");
  }

  @Test
  void responseThatRefersToAReplacedSpecIsAViolation() {
    Command first = new GroupCommand.UpdateGroup("g", spec(3_000), 0);

    invariant.onResponse(request("late", first), stored(4, 1));

    assertThat(invariant.violation()).contains("late received the response");
  }

  @Test
  void acknowledgedSwitchoverMissingFromTheHistoryIsAViolation() {
    invariant.onResponse(request("late", SWITCHOVER), begun(4, 4));

    assertThat(invariant.violation())
        .contains("late received the response")
        .contains("LEASE_REVOKED");
  }

  @Test
  void acknowledgedDeletionMissingFromTheHistoryIsAViolation() {
    invariant.onResponse(request("late", DELETE), done(6));

    assertThat(invariant.violation())
        .contains("late received the response")
        .contains("MEMBER_GONE");
  }

  @Test
  void responseWithTheRevisionOfAnotherCommandIsAViolation() {
    invariant.onResponse(request("two", UPDATE), stored(4, 3));

    assertThat(invariant.violation())
        .contains("two received the response")
        .contains("LEASE_REVOKED");
  }

  @Test
  void responseWithARevisionBeyondTheHistoryIsAViolation() {
    invariant.onResponse(request("four", DELETE), done(7));

    assertThat(invariant.violation()).contains("the history contains null");
  }

  @Test
  void responseOlderThanTheRequestIsAViolation() {
    CommandRequest sent =
        new CommandRequest(new RequestId("c", 1, 5, 0), new Actor("two", ""), UPDATE);

    invariant.onResponse(sent, stored(3, 3));

    assertThat(invariant.violation())
        .contains("it had already seen revision 5 when it sent the request");
  }

  @Test
  void responseWithTheWrongResultTypeIsAViolation() {
    invariant.onResponse(request("two", UPDATE), done(3));

    assertThat(invariant.violation()).contains("the result should be GroupStored");
  }

  private static CommandRequest request(String actor, Command command) {
    return new CommandRequest(new RequestId("c", 1, 0, 0), new Actor(actor, ""), command);
  }

  private static GroupSpec spec(long ttlMillis) {
    return GroupSpec.DEFAULT.withTimes(ttlMillis, 5_000, 3_000);
  }

  private static Outcome.Applied stored(long revision, long specRevision) {
    return new Outcome.Applied(revision, new Outcome.GroupStored(specRevision));
  }

  private static Outcome.Applied begun(long revision, long revoked) {
    return new Outcome.Applied(revision, new Outcome.HandoverBegun(revoked, "m1", "", 2));
  }

  private static Outcome.Applied done(long revision) {
    return new Outcome.Applied(revision, Outcome.Done.DONE);
  }

  private static HistoryEvent event(
      long revision, HistoryEvent.Type type, String actor, long ttlMillis) {
    return new HistoryEvent(
        revision,
        0,
        type,
        "g",
        "m1",
        0,
        2,
        1,
        null,
        new Actor(actor, ""),
        List.of(),
        0,
        ttlMillis == 0 ? Map.of() : Map.of("ttl_millis", Long.toString(ttlMillis)),
        null,
        HistoryLane.GENERAL);
  }
}
