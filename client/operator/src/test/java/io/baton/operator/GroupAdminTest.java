package io.baton.operator;

import static io.baton.operator.OperatorAssertions.assertFails;
import static io.baton.operator.OperatorAssertions.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.lock.HeldLock;
import io.baton.proto.v1.CreateGroupRequest;
import io.baton.proto.v1.DeleteGroupRequest;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.ListGroupsRequest;
import io.baton.proto.v1.ListGroupsResponse;
import io.baton.proto.v1.ListLeasesRequest;
import io.baton.proto.v1.ListLocksRequest;
import io.baton.proto.v1.ListMembersRequest;
import io.baton.proto.v1.LockClaim;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Page;
import io.baton.proto.v1.UpdateGroupRequest;
import io.baton.proto.v1.WatchGroupResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class GroupAdminTest {
  private static final GroupSpec DEFAULTS = GroupSpec.getDefaultInstance();

  @AutoClose private final InProcessCluster cluster = new InProcessCluster();
  private final Operator operator = cluster.connect();
  private final GroupAdmin groups = operator.groups();

  @Test
  void createsAGroupOnlyOnce() {
    assertThat(groups.create("pay", ttl(8_000)).getName()).isEqualTo("pay");

    assertThat(groups.get("pay").getSpec().getTtlMillis()).isEqualTo(8_000);
    assertFails(ExitCode.PRECONDITION, "pay", () -> groups.create("pay", DEFAULTS));
    assertFails(ExitCode.USAGE, "name", () -> groups.create("Not a name", DEFAULTS));
  }

  @Test
  void validationCreatesNothing() {
    groups.create(CreateGroupRequest.newBuilder().setName("pay").setValidateOnly(true).build());

    assertThat(groups.list()).isEmpty();
  }

  @Test
  void updateKeepsTheSettingsThatItOmits() {
    groups.create("pay", GroupSpec.newBuilder().setPromoteMillis(45_000).build());

    GroupSpec spec = groups.update("pay", ttl(9_000)).getSpec();

    assertThat(spec.getTtlMillis()).isEqualTo(9_000);
    assertThat(spec.getPromoteMillis()).isEqualTo(45_000);
  }

  @Test
  void updateAndDeleteRejectAStaleRevision() {
    long stale = groups.create("pay", DEFAULTS).getSpecRevision();
    groups.update("pay", ttl(9_000));

    assertFails(
        ExitCode.PRECONDITION,
        "revision",
        () ->
            groups.update(
                UpdateGroupRequest.newBuilder()
                    .setName("pay")
                    .setSpec(ttl(7_000))
                    .setIfRevision(stale)
                    .build()));
    assertFails(
        ExitCode.PRECONDITION,
        "revision",
        () ->
            groups.delete(
                DeleteGroupRequest.newBuilder().setName("pay").setIfRevision(stale).build()));
  }

  @Test
  void aCompleteSpecResetsTheNewestSettingsByOmittingThem() {
    GroupSpec watched = GroupSpec.newBuilder().setMaxSilenceMillis(60_000).build();
    groups.create("pay", watched);
    groups.create("web", watched);

    operator.apply(Map.of("pay", DEFAULTS));
    groups.update(
        UpdateGroupRequest.newBuilder().setName("web").setSpec(DEFAULTS).setReplace(true).build());

    assertThat(groups.list())
        .extracting(group -> group.getSpec().getMaxSilenceMillis())
        .containsExactly(0L, 0L);
  }

  @Test
  void deletesAGroup() {
    groups.create("pay", DEFAULTS);

    groups.delete("pay");

    eventually(() -> groups.list().isEmpty());
  }

  @Test
  void anUnknownGroupIsNotFound() {
    assertFails(ExitCode.NOT_FOUND, "pay", () -> groups.get("pay"));
    assertFails(ExitCode.NOT_FOUND, "pay", () -> groups.update("pay", ttl(9_000)));
    assertFails(ExitCode.NOT_FOUND, "pay", () -> groups.delete("pay"));
    assertFails(ExitCode.NOT_FOUND, "pay", () -> groups.members("pay"));
    assertFails(ExitCode.NOT_FOUND, "pay", () -> groups.leases("pay"));
    assertFails(
        ExitCode.NOT_FOUND,
        "pay",
        () -> groups.locks(ListLocksRequest.newBuilder().setGroup("pay").build()));
  }

  @Test
  void listsReadEveryPage() {
    List<HeldLock> locks = new ArrayList<>();
    for (String group : List.of("a", "b", "c")) {
      groups.create(group, DEFAULTS);
      locks.add(cluster.join(group, group + "-1").group().locks().tryLock("report").orElseThrow());
    }
    eventually(() -> groups.leases("").size() == 3);
    Page one = Page.newBuilder().setLimit(1).build();

    ListGroupsResponse all = groups.list(ListGroupsRequest.newBuilder().setPage(one).build());

    assertThat(all.getGroupsList()).extracting(Group::getName).containsExactly("a", "b", "c");
    assertThat(all.getNext()).isEmpty();
    assertThat(
            groups.members(ListMembersRequest.newBuilder().setPage(one).build()).getMembersList())
        .extracting(Member::getId)
        .containsExactly("a-1", "b-1", "c-1");
    assertThat(groups.leases(ListLeasesRequest.newBuilder().setPage(one).build()).getLeasesList())
        .extracting(Lease::getMember)
        .containsExactly("a-1", "b-1", "c-1");
    assertThat(groups.locks(ListLocksRequest.newBuilder().setPage(one).build()).getClaimsList())
        .extracting(LockClaim::getGroup)
        .containsExactly("a", "b", "c");
    assertThat(groups.members("b")).extracting(Member::getId).containsExactly("b-1");
    assertThat(groups.leases("b")).extracting(Lease::getMember).containsExactly("b-1");
    locks.forEach(HeldLock::close);
  }

  @Test
  void releasingALockTakesItFromItsHolderButDoesNotFreeItYet() throws InterruptedException {
    groups.create("pay", ttl(60_000));
    try (HeldLock lock = cluster.join("pay", "a").group().locks().tryLock("report").orElseThrow()) {
      groups.releaseLock("pay", "report");

      assertThat(operator.locks("pay")).extracting(LockClaim::getPhase).containsExactly("REVOKED");
      eventually(() -> !lock.isValid());
    }
    assertFails(ExitCode.NOT_FOUND, "baton locks", () -> groups.releaseLock("pay", "other"));
  }

  @Test
  void watchDeliversASnapshotAndThenChanges() {
    groups.create("pay", DEFAULTS);
    List<WatchGroupResponse> messages = new ArrayList<>();

    groups.watch(
        "pay",
        message -> {
          if (messages.isEmpty()) {
            groups.update("pay", ttl(9_000));
          }
          messages.add(message);
          return !message.hasChanges();
        });

    assertThat(messages.get(0).hasSnapshot()).isTrue();
    assertThat(messages.get(messages.size() - 1).getRevision())
        .isEqualTo(groups.get("pay").getSpecRevision());
  }

  @Test
  void closingTheClientEndsAWatch() {
    assertFails(
        ExitCode.INTERRUPTED,
        "closed",
        () ->
            groups.watch(
                "pay",
                message -> {
                  operator.close();
                  return true;
                }));
  }

  private static GroupSpec ttl(long millis) {
    return GroupSpec.newBuilder().setTtlMillis(millis).build();
  }
}
