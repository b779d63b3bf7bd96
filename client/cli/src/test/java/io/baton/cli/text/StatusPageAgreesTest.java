package io.baton.cli.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.ui.GroupProblems;
import io.baton.coordinator.ui.Problem;
import io.baton.proto.v1.Agreement;
import io.baton.proto.v1.CrossZoneWait;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.HeldBack;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Member;
import io.baton.proto.v1.Mode;
import io.baton.proto.v1.Noted;
import io.baton.proto.v1.PendingRelease;
import io.baton.proto.v1.Presence;
import io.baton.proto.v1.Readiness;
import io.baton.proto.v1.Replication;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Verifies that the status page and the CLI, which each have their own messages, agree on a group's
 * health.
 */
final class StatusPageAgreesTest {
  private static final long NOW_MILLIS = 100_000;
  private static final List<Consumer<Group.Builder>> STATES =
      List.of(
          group -> {},
          group -> group.setDeleting(true),
          group ->
              group
                  .getLeasesBuilderList()
                  .forEach(lease -> lease.setRelease(PendingRelease.getDefaultInstance())),
          group ->
              group.getLeasesBuilderList().stream()
                  .limit(1)
                  .forEach(lease -> lease.setStarted(false).setGrantedAtMillis(NOW_MILLIS)),
          group -> group.setPaused(Noted.getDefaultInstance()),
          group -> group.setFlappingSinceRevision(3),
          group -> group.addDrained("m9"),
          group -> group.addCrossZoneWaits(CrossZoneWait.newBuilder().setZone("east")),
          group -> group.getReplicationBuilder().setMode(Replication.REPLICATION_SYNCHRONOUS),
          group ->
              group
                  .mergeSpec(GroupSpec.newBuilder().setMinInSync(2).build())
                  .getReplicationBuilder()
                  .setMode(Replication.REPLICATION_SYNCHRONOUS),
          group -> group.getReplicationBuilder().addReplicasBuilder().setMember("absent"),
          group -> group.getReplicationBuilder().addReplicasBuilder().setWarning("disk"),
          group -> group.addWarnings("its TTL is short"),
          group -> group.setAgreement(Agreement.newBuilder().setOpen(true)),
          group -> group.addHeldBack(HeldBack.newBuilder().setRule("MANUAL")),
          group -> group.addHeldBack(HeldBack.newBuilder().setRule("LOCK_DELAY")),
          group -> group.getLeasesBuilderList().forEach(lease -> lease.setStarted(false)),
          group ->
              group
                  .getLeasesBuilderList()
                  .forEach(lease -> lease.setStarted(false).setGrantedAtMillis(NOW_MILLIS)));

  @ParameterizedTest
  @EnumSource(names = "MODE_(?!UNSPECIFIED).*", mode = EnumSource.Mode.MATCH_ALL)
  void bothReportTheSameHealthInEveryGroupState(Mode mode) {
    Set<HealthStatus> seen = EnumSet.noneOf(HealthStatus.class);
    for (Consumer<Group.Builder> state : STATES) {
      for (int held = 0; held <= 2; held++) {
        for (int standbys = 0; standbys <= 2; standbys++) {
          seen.add(compare(mode, state, held, standbys, false));
          seen.add(compare(mode, state, held, standbys, true));
        }
      }
    }
    assertThat(seen)
        .containsExactly(
            HealthStatus.OK, HealthStatus.WARNING, HealthStatus.DOWN, HealthStatus.DELETING);
  }

  @Test
  void aGroupThatRunsOnlyJobsIsHealthyWithoutMembers() {
    assertThat(compare(Mode.MODE_ACTIVE_PASSIVE, group -> group.setJobsOnly(true), 0, 0, false))
        .isEqualTo(HealthStatus.OK);
  }

  private static HealthStatus compare(
      Mode mode, Consumer<Group.Builder> state, int held, int standbys, boolean oneUnhealthy) {
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < held + standbys; i++) {
      members.add(member("m" + i).setReadiness(Readiness.READINESS_READY).build());
    }
    if (oneUnhealthy) {
      members.add(member("ill").setReadiness(Readiness.READINESS_UNHEALTHY).build());
    }
    Group.Builder group =
        Group.newBuilder()
            .setName("g")
            .setSpec(GroupSpec.newBuilder().setMode(mode).setSlots(2).setPromoteMillis(30_000))
            .setMembersPresent(members.size())
            .setCandidates(standbys + (mode == Mode.MODE_SHARDED ? held : 0));
    for (int slot = 0; slot < held; slot++) {
      group.addLeases(Lease.newBuilder().setSlot(slot).setMember("m" + slot).setStarted(true));
    }
    state.accept(group);
    GetStatusResponse status =
        GetStatusResponse.newBuilder().setAtMillis(NOW_MILLIS).addAllMembers(members).build();

    HealthStatus health = HealthStatus.of(status, group.build());
    List<Problem> problems = GroupProblems.of(group.build(), members, NOW_MILLIS);
    assertThat(problems.stream().anyMatch(Problem::down))
        .as("%s", group)
        .isEqualTo(health == HealthStatus.DOWN);
    assertThat(problems.isEmpty())
        .as("%s", group)
        .isEqualTo(health == HealthStatus.OK || health == HealthStatus.DELETING);
    return health;
  }

  private static Member.Builder member(String id) {
    return Member.newBuilder().setGroup("g").setId(id).setPresence(Presence.PRESENCE_PRESENT);
  }
}
