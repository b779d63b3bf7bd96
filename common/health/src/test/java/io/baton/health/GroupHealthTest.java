package io.baton.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.proto.v1.Group;
import io.baton.proto.v1.GroupSpec;
import io.baton.proto.v1.HeldBack;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.Mode;
import io.baton.proto.v1.PendingRelease;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class GroupHealthTest {
  private static final Lease STARTING = Lease.newBuilder().setGrantedAtMillis(1_000).build();
  private static final Lease ACTIVE = STARTING.toBuilder().setStarted(true).build();
  private static final Lease RELEASING =
      ACTIVE.toBuilder().setRelease(PendingRelease.getDefaultInstance()).build();

  @Test
  void aGroupIsDownUntilAHolderHasStarted() {
    assertThat(GroupHealth.isDown(group())).isTrue();
    assertThat(GroupHealth.isDown(group(STARTING))).isTrue();
    assertThat(GroupHealth.isDown(group(STARTING, ACTIVE))).isFalse();
  }

  @Test
  void aGroupThatIsBeingDeletedIsNotDown() {
    assertThat(GroupHealth.isDown(Group.newBuilder().setDeleting(true).build())).isFalse();
  }

  @Test
  void aRevokedLeaseCanBeActiveButNeitherStartingNorReleasing() {
    Group group = group(STARTING, ACTIVE, RELEASING, revoked(STARTING), revoked(RELEASING));

    assertThat(GroupHealth.activeLeases(group))
        .containsExactly(ACTIVE, RELEASING, revoked(RELEASING));
    assertThat(GroupHealth.startingLeases(group)).containsExactly(STARTING);
    assertThat(GroupHealth.releasingLeases(group)).containsExactly(RELEASING);
  }

  @ParameterizedTest
  @CsvSource({
    // mode, configured slots, leases, candidates, desired slots, standbys
    "MODE_UNSPECIFIED,    0, 1, 2, 1, 2",
    "MODE_ACTIVE_PASSIVE, 1, 1, 0, 1, 0",
    "MODE_ACTIVE_PASSIVE, 1, 1, 2, 1, 2",
    "MODE_N_ACTIVE,       3, 2, 1, 3, 1",
    "MODE_N_ACTIVE,       0, 0, 0, 1, 0",
    "MODE_SHARDED,        8, 0, 0, 8, 0",
    "MODE_SHARDED,        8, 8, 1, 8, 0",
    "MODE_SHARDED,        8, 8, 3, 8, 2",
    "MODE_ALL_ACTIVE,     0, 0, 0, 0, 0",
    "MODE_ALL_ACTIVE,     0, 1, 0, 1, 0",
    "MODE_ALL_ACTIVE,     0, 2, 1, 3, 2"
  })
  void desiredSlotsAndStandbysDependOnTheMode(
      Mode mode, int slots, int leases, int candidates, int desired, int standbys) {
    Group group =
        Group.newBuilder()
            .setSpec(GroupSpec.newBuilder().setMode(mode).setSlots(slots))
            .addAllLeases(Collections.nCopies(leases, ACTIVE))
            .setCandidates(candidates)
            .build();

    assertThat(GroupHealth.desiredSlots(group)).isEqualTo(desired);
    assertThat(GroupHealth.standbys(group)).isEqualTo(standbys);
  }

  @ParameterizedTest
  @CsvSource({"MANUAL, true", "OBSERVE, true", "LOCK_DELAY, false"})
  void onlyManualAndObservedGroupsWaitForAnOperator(String rule, boolean waits) {
    Group group = Group.newBuilder().addHeldBack(HeldBack.newBuilder().setRule(rule)).build();

    assertThat(GroupHealth.waitsForOperator(group)).isEqualTo(waits);
  }

  private static Group group(Lease... leases) {
    return Group.newBuilder().addAllLeases(List.of(leases)).build();
  }

  private static Lease revoked(Lease lease) {
    return lease.toBuilder().setRevokedAtRevision(7).build();
  }
}
