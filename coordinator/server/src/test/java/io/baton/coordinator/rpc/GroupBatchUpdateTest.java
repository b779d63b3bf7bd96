package io.baton.coordinator.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.RequestFailure;
import io.baton.coordinator.state.command.CommandRequest;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.proto.v1.AppliedGroup;
import io.baton.proto.v1.ApplyGroupsRequest;
import io.baton.proto.v1.CrossZoneFailover;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.GroupToApply;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupBatchUpdateTest extends AdminTest {
  private static GroupToApply toApply(String name, GroupSpec spec, long revision) {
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
  void anOlderClientCannotResetASettingThatItDoesNotKnow() {
    admin.createGroup(
        create("sited")
            .setSpec(
                GroupSpec.newBuilder()
                    .setCrossZoneFailover(CrossZoneFailover.CROSS_ZONE_FAILOVER_MANUAL))
            .build());
    ApplyGroupsRequest.Builder reset =
        ApplyGroupsRequest.newBuilder()
            .setId(id())
            .setValidateOnly(true)
            .addGroups(GroupToApply.newBuilder().setName("sited"));

    assertThat(admin.applyGroups(reset.clone().setClientLevel(2).build()).toString())
        .contains("spec.cross_zone_failover", "upgrade the client");
    assertThat(admin.applyGroups(reset.build()).getGroups(0).getAfter().getCrossZoneFailover())
        .isEqualTo(CrossZoneFailover.CROSS_ZONE_FAILOVER_AUTOMATIC);
  }

  @Test
  void createsUpdatesAndSkipsGroupsInOneRequest() {
    long same = admin.createGroup(create("same").build()).getSpecRevision();
    long other = admin.createGroup(create("other").build()).getSpecRevision();
    api.submitted.clear();
    int reads = api.linearizableReads.get();

    List<AppliedGroup> results =
        admin
            .applyGroups(
                request(
                    toApply("new", ttl(6_000), 0),
                    toApply("same", GroupSpec.getDefaultInstance(), same),
                    toApply("other", ttl(7_000), other)))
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
  void aRejectedGroupDoesNotBlockTheOthers() {
    List<AppliedGroup> results =
        admin
            .applyGroups(
                request(
                    toApply("Bad", GroupSpec.getDefaultInstance(), 0),
                    toApply("short", ttl(500), 0),
                    toApply("good", GroupSpec.getDefaultInstance(), 0),
                    toApply("gone", GroupSpec.getDefaultInstance(), 7)))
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
  void rejectsAStaleRevisionUnlessTheSpecIsIdentical() {
    long revision = admin.createGroup(create("g").build()).getSpecRevision();
    api.apply(
        CommandRequest.of(
            new GroupCommand.UpdateGroup(
                "g", io.baton.coordinator.state.spec.GroupSpec.DEFAULT.withTtlMillis(9_000), 0)));

    assertThat(
            admin
                .applyGroups(request(toApply("g", ttl(6_000), revision)))
                .getGroups(0)
                .getRefusal())
        .extracting(refusal -> refusal.getCode())
        .isEqualTo(ErrorCode.ERROR_CODE_CONFLICT);
    assertThat(admin.applyGroups(request(toApply("g", ttl(9_000), revision))).getGroups(0))
        .matches(result -> !result.hasRefusal());
  }

  @Test
  void aRetryReturnsTheRevisionsOfTheFirstAttempt() {
    ApplyGroupsRequest request = request(toApply("a", ttl(6_000), 0), toApply("b", ttl(7_000), 0));
    List<AppliedGroup> first = admin.applyGroups(request).getGroupsList();

    List<AppliedGroup> again = admin.applyGroups(request).getGroupsList();

    assertThat(again).noneMatch(AppliedGroup::hasRefusal);
    assertThat(again)
        .extracting(AppliedGroup::getSpecRevision)
        .isEqualTo(first.stream().map(AppliedGroup::getSpecRevision).toList());
  }

  @Test
  void aDryRunChangesNothing() {
    admin.createGroup(create("g").build());
    api.submitted.clear();

    List<AppliedGroup> results =
        admin
            .applyGroups(
                request(toApply("g", ttl(6_000), 0), toApply("h", ttl(1), 0)).toBuilder()
                    .setValidateOnly(true)
                    .build())
            .getGroupsList();

    assertThat(results.get(0).getAfter().getTtlMillis()).isEqualTo(6_000);
    assertThat(results.get(1).hasRefusal()).isTrue();
    assertThat(api.submitted).isEmpty();
    assertThat(api.state.groups()).containsOnlyKeys("g");
  }

  @Test
  void reportsAnUnknownOutcomeAfterAPartialUpdate() {
    ApplyGroupsRequest both = request(toApply("a", ttl(6_000), 0), toApply("b", ttl(7_000), 0));
    api.beforeSubmit = () -> api.injectedFailure = new RequestFailure.Overloaded();

    assertThat(failure(() -> admin.applyGroups(both)).detail())
        .extracting(detail -> detail.getCode())
        .isEqualTo(ErrorCode.ERROR_CODE_OUTCOME_UNKNOWN);

    api.beforeSubmit = () -> {};
    api.injectedFailure = null;
    assertThat(admin.applyGroups(both).getGroupsList()).noneMatch(AppliedGroup::hasRefusal);
    assertThat(api.state.groups()).containsOnlyKeys("a", "b");
  }

  @Test
  void rejectsTheWholeRequestIfOverloadedOrTooLarge() {
    api.injectedFailure = new RequestFailure.Overloaded();

    assertThat(failure(() -> admin.applyGroups(request(toApply("g", ttl(6_000), 0)))).detail())
        .extracting(detail -> detail.getCode())
        .isEqualTo(ErrorCode.ERROR_CODE_OVERLOADED);
    api.injectedFailure = null;
    GroupToApply[] many =
        Collections.nCopies(501, toApply("g", ttl(6_000), 0)).toArray(GroupToApply[]::new);
    assertInvalid("groups", () -> admin.applyGroups(request(many)));
  }

  @Test
  void aNestedSettingOfANewerClientIsRejected() {
    GroupSpec.Builder spec = GroupSpec.newBuilder();
    spec.getFailoverBuilder().setUnknownFields(unknownField(99, 3));

    assertInvalid("spec", () -> admin.createGroup(create("g").setSpec(spec).build()));
  }
}
