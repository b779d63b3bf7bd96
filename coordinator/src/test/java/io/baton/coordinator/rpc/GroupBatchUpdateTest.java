package io.baton.coordinator.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.proto.v1.AppliedGroup;
import io.baton.proto.v1.ApplyGroupsRequest;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.GroupToApply;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupBatchUpdateTest extends AdminTest {
  private static GroupToApply wanted(String name, GroupSpec spec, long revision) {
    return GroupToApply.newBuilder().setName(name).setSpec(spec).setIfRevision(revision).build();
  }

  private ApplyGroupsRequest request(GroupToApply... groups) {
    long sequence = id().getSequence() * 1_000;
    return ApplyGroupsRequest.newBuilder()
        .setId(id().setSequence(sequence))
        .addAllGroups(List.of(groups))
        .build();
  }

  @Test
  void groupsAreMadeChangedAndLeftAloneInOneRequest() {
    long same = admin.createGroup(create("same").build()).getSpecRevision();
    long other = admin.createGroup(create("other").build()).getSpecRevision();
    api.submitted.clear();
    int reads = api.linearizableReads.get();

    List<AppliedGroup> results =
        admin
            .applyGroups(
                request(
                    wanted("new", ttl(6_000), 0),
                    wanted("same", GroupSpec.getDefaultInstance(), same),
                    wanted("other", ttl(7_000), other)))
            .getGroupsList();

    assertThat(results).noneMatch(AppliedGroup::hasRefusal);
    assertThat(results.get(0).hasBefore()).isFalse();
    assertThat(results.get(0).getAfter().getTtlMillis()).isEqualTo(6_000);
    assertThat(results.get(1).getBefore()).isEqualTo(results.get(1).getAfter());
    assertThat(results.get(1).getSpecRevision()).isEqualTo(same);
    assertThat(results.get(2).getBefore().getTtlMillis()).isEqualTo(5_000);
    assertThat(results.get(2).getSpecRevision()).isGreaterThan(other);
    assertThat(api.submitted).hasSize(2);
    assertThat(api.linearizableReads.get() - reads).isOne();
  }

  @Test
  void oneThatIsRefusedDoesNotHoldUpTheOthers() {
    List<AppliedGroup> results =
        admin
            .applyGroups(
                request(
                    wanted("Bad", GroupSpec.getDefaultInstance(), 0),
                    wanted("short", ttl(500), 0),
                    wanted("good", GroupSpec.getDefaultInstance(), 0),
                    wanted("gone", GroupSpec.getDefaultInstance(), 7)))
            .getGroupsList();

    assertThat(results)
        .extracting(result -> result.getRefusal().getCode())
        .containsExactly(
            ErrorCode.ERROR_CODE_INVALID,
            ErrorCode.ERROR_CODE_INVALID,
            ErrorCode.ERROR_CODE_UNSPECIFIED,
            ErrorCode.ERROR_CODE_NOT_FOUND);
    assertThat(results.get(0).getRefusal().getField()).isEqualTo("name");
    assertThat(results.get(1).getRefusal().getField()).isEqualTo("spec.ttl_millis");
    assertThat(results.get(1).hasAfter()).isFalse();
    assertThat(api.state.groups()).containsOnlyKeys("good");
  }

  @Test
  void whoWasOvertakenIsRefusedAndAnIdenticalChangeIsNot() {
    long revision = admin.createGroup(create("g").build()).getSpecRevision();
    api.apply(
        CommandRequest.of(
            new GroupCommand.UpdateGroup(
                "g", io.baton.coordinator.state.spec.GroupSpec.DEFAULT.withTtlMillis(9_000), 0)));

    assertThat(
            admin.applyGroups(request(wanted("g", ttl(6_000), revision))).getGroups(0).getRefusal())
        .extracting(refusal -> refusal.getCode())
        .isEqualTo(ErrorCode.ERROR_CODE_CONFLICT);
    assertThat(admin.applyGroups(request(wanted("g", ttl(9_000), revision))).getGroups(0))
        .matches(result -> !result.hasRefusal());
  }

  @Test
  void aRetryFindsWhatTheFirstTryHasDone() {
    ApplyGroupsRequest request = request(wanted("a", ttl(6_000), 0), wanted("b", ttl(7_000), 0));
    List<AppliedGroup> first = admin.applyGroups(request).getGroupsList();

    List<AppliedGroup> again = admin.applyGroups(request).getGroupsList();

    assertThat(again).noneMatch(AppliedGroup::hasRefusal);
    assertThat(again)
        .extracting(AppliedGroup::getSpecRevision)
        .isEqualTo(first.stream().map(AppliedGroup::getSpecRevision).toList());
  }

  @Test
  void aTrialChangesNothing() {
    admin.createGroup(create("g").build());
    api.submitted.clear();

    List<AppliedGroup> results =
        admin
            .applyGroups(
                request(wanted("g", ttl(6_000), 0), wanted("h", ttl(1), 0)).toBuilder()
                    .setValidateOnly(true)
                    .build())
            .getGroupsList();

    assertThat(results.get(0).getAfter().getTtlMillis()).isEqualTo(6_000);
    assertThat(results.get(1).hasRefusal()).isTrue();
    assertThat(api.submitted).isEmpty();
    assertThat(api.state.groups()).containsOnlyKeys("g");
  }

  @Test
  void nobodyIsToldThatNothingWasDoneAfterAPartOfIt() {
    ApplyGroupsRequest both = request(wanted("a", ttl(6_000), 0), wanted("b", ttl(7_000), 0));
    api.beforeSubmit = () -> api.refusal = new RequestFailure.Overloaded();

    assertThat(failure(() -> admin.applyGroups(both)).detail())
        .extracting(detail -> detail.getCode())
        .isEqualTo(ErrorCode.ERROR_CODE_OUTCOME_UNKNOWN);

    api.beforeSubmit = () -> {};
    api.refusal = null;
    assertThat(admin.applyGroups(both).getGroupsList()).noneMatch(AppliedGroup::hasRefusal);
    assertThat(api.state.groups()).containsOnlyKeys("a", "b");
  }

  @Test
  void aCoordinatorThatCannotSaysSoOnce() {
    api.refusal = new RequestFailure.Overloaded();

    assertThat(failure(() -> admin.applyGroups(request(wanted("g", ttl(6_000), 0)))).detail())
        .extracting(detail -> detail.getCode())
        .isEqualTo(ErrorCode.ERROR_CODE_OVERLOADED);
    api.refusal = null;
    GroupToApply[] many =
        Collections.nCopies(501, wanted("g", ttl(6_000), 0)).toArray(GroupToApply[]::new);
    assertInvalid("groups", () -> admin.applyGroups(request(many)));
  }
}
