package io.baton.coordinator.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.model.HistoryEvent;
import io.baton.coordinator.state.spec.GroupMode;
import io.baton.coordinator.state.spec.GroupSpec;
import io.baton.proto.v1.DrainRequest;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.ExplainRequest;
import io.baton.proto.v1.ExplainResponse;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.Group;
import org.junit.jupiter.api.Test;

/** Tests the Explain call, which reports why a member holds a slot or would get it. */
final class ExplainWireTest extends AdminTest {
  @Test
  void reportsTheHolderAndTheCandidates() {
    groupWithTwoMembers("g");

    ExplainResponse current = admin.explain(ExplainRequest.newBuilder().setGroup("g").build());

    assertThat(current.getHolder()).isEqualTo("a");
    assertThat(current.getCandidatesList()).hasSize(2);
    assertThat(current.getCandidatesList())
        .allMatch(candidate -> !current.getRulesOrThrow(candidate.getRule()).isEmpty());
  }

  @Test
  void reportsWhichGroupADrainIsWaitingFor() {
    groupWithTwoMembers("g", "h1", "h2");
    groupWithTwoMembers("k", "h1", "h2");

    admin.drain(DrainRequest.newBuilder().setId(id()).setHost("h1").build());

    ExplainResponse waiting = admin.explain(ExplainRequest.newBuilder().setGroup("k").build());
    assertThat(waiting.getCandidatesList())
        .anyMatch(c -> c.getMember().equals("a") && c.getRule().equals("NOT_ITS_TURN"));
    assertThat(waiting.getRulesOrThrow("NOT_ITS_TURN")).endsWith("another group is moving (g)");
    assertThat(group("k").getLeases(0).getDrainWaitsFor()).isEqualTo("g");
    assertThat(group("g").getLeases(0).getDrainWaitsFor()).isEmpty();
  }

  @Test
  void explainsAPastDecisionFromTheHistory() {
    groupWithTwoMembers("g");
    long granted =
        api.history.stream()
            .filter(event -> event.type() == HistoryEvent.Type.LEASE_GRANTED)
            .findFirst()
            .orElseThrow()
            .revision();

    ExplainResponse past =
        admin.explain(ExplainRequest.newBuilder().setGroup("g").setAtRevision(granted).build());

    assertThat(past.getEvent().getType()).isEqualTo("LEASE_GRANTED");
    assertThat(past.getChosen()).isEqualTo("a");
    assertThat(past.getCandidatesCount()).isEqualTo(past.getRulesCount()).isPositive();
    for (long otherRevision : new long[] {1, granted + 100}) {
      Failure notFound =
          failure(() ->
              admin.explain(
                  ExplainRequest.newBuilder().setGroup("g").setAtRevision(otherRevision).build()));
      assertThat(notFound.detail().getField()).isEqualTo("at_revision");
      assertThat(notFound.detail().getCode()).isEqualTo(ErrorCode.ERROR_CODE_NOT_FOUND);
    }
  }

  @Test
  void rejectsAnUnknownGroup() {
    Failure notFound =
        failure(() -> admin.explain(ExplainRequest.newBuilder().setGroup("nope").build()));

    assertThat(notFound.detail().getField()).isEqualTo("group");
    assertThat(notFound.detail().getCode()).isEqualTo(ErrorCode.ERROR_CODE_NOT_FOUND);
  }

  @Test
  void rejectsAnUnknownSlotAndListsTheExistingOnes() {
    groupWithTwoMembers("g");
    groupWithTwoMembers("k", GroupSpec.of(GroupMode.SHARDED, 4), "", "");
    groupWithTwoMembers("m", GroupSpec.of(GroupMode.ALL_ACTIVE, 0), "", "");

    assertNoSlot("g", 9, "group g has no slot 9; its slots are 0");
    assertNoSlot("k", 4, "group k has no slot 4; its slots are 0-3");
    expire("m", "a");
    assertNoSlot("m", 2, "group m has no slot 2; its slots are 1");
    expire("m", "b");
    assertNoSlot("m", 2, "group m has no slot 2; it has no slots at all");
  }

  @Test
  void explainsTheNextFreeSlotOfAnAllActiveGroup() {
    groupWithTwoMembers("m", GroupSpec.of(GroupMode.ALL_ACTIVE, 0), "", "");
    ExplainRequest first = ExplainRequest.newBuilder().setGroup("m").build();
    assertThat(admin.explain(first).getHolder()).isEqualTo("a");

    expire("m", "a");

    ExplainResponse next = admin.explain(first);
    assertThat(next.hasSlot()).isTrue();
    assertThat(next.getHolder()).isEmpty();
    assertThat(next.getCandidatesList())
        .anyMatch(c -> c.getMember().equals("b") && c.getRule().equals("HOLDS_A_LEASE"));
    ExplainResponse second = admin.explain(first.toBuilder().setSlot(1).build());
    assertThat(second.getSlot()).isEqualTo(1);
    assertThat(second.getHolder()).isEqualTo("b");
  }

  private void assertNoSlot(String group, int slot, String message) {
    Failure notFound =
        failure(
            () -> admin.explain(ExplainRequest.newBuilder().setGroup(group).setSlot(slot).build()));
    assertThat(notFound.detail().getField()).isEqualTo("slot");
    assertThat(notFound.detail().getCode()).isEqualTo(ErrorCode.ERROR_CODE_NOT_FOUND);
    assertThat(notFound.detail().getMessage()).isEqualTo(message);
  }

  private void expire(String group, String member) {
    Group current = group(group);
    long session =
        current.getLeasesList().stream()
            .filter(lease -> lease.getMember().equals(member))
            .findFirst()
            .orElseThrow()
            .getSession();
    api.apply(
        CommandRequest.of(
            new LeaderCommand.Expire(session, group, 1, current.getSpecRevision(), 5_000)));
  }

  private Group group(String name) {
    return admin.getGroup(GetGroupRequest.newBuilder().setName(name).build()).getGroup();
  }
}
