package io.baton.cli.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.operator.internal.HandoverTracker;
import io.baton.proto.v1.Actor;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.SwitchoverRequest;
import org.junit.jupiter.api.Test;

/** Tests the ways in which a pending switchover can end before its handover begins. */
final class HandoverTest {
  private static final long EPOCH = 42;

  private final HandoverTracker handover = toldTo("m2");

  @Test
  void whatIsDroppedBeforeItWasOrderedIsAnEarlierOrder() {
    handover.on(dropped(Cause.CAUSE_DEADLINE_PASSED));
    assertThat(handover.state()).isEqualTo(HandoverTracker.State.RUNNING);

    handover.on(planned("m2"));
    assertThat(handover.state()).isEqualTo(HandoverTracker.State.WAITING);
    assertThat(handover.isOpen()).isTrue();
  }

  @Test
  void anOrderWhoseTimeHasPassedIsDropped() {
    handover.on(planned("m2"));
    String line = handover.on(dropped(Cause.CAUSE_DEADLINE_PASSED));

    assertThat(line)
        .endsWith("m2 did not become a candidate within 30s, so the switchover was dropped");
    assertThat(handover.state()).isEqualTo(HandoverTracker.State.NOT_BEGUN);
    assertThat(handover.isOpen()).isFalse();
  }

  @Test
  void anOrderThatNamesNobodyIsDroppedForWantOfAnybody() {
    HandoverTracker anybody = toldTo("");
    assertThat(anybody.on(planned("")))
        .endsWith("waiting up to 30s for any member to become a candidate");
    anybody.on(dropped(Cause.CAUSE_DEADLINE_PASSED));

    assertThat(anybody.why())
        .isEqualTo("no member became a candidate within 30s, so the switchover was dropped");
  }

  @Test
  void anotherReasonToDropItIsNamed() {
    handover.on(planned("m2"));
    handover.on(dropped(Cause.CAUSE_LEFT));

    assertThat(handover.why()).isEqualTo("the switchover was dropped: LEFT");
  }

  @Test
  void aLaterOrderTakesItsPlace() {
    handover.on(planned("m2"));
    handover.on(planned("m3").toBuilder().setActor(Actor.newBuilder().setName("bob@desk")).build());

    assertThat(handover.state()).isEqualTo(HandoverTracker.State.NOT_BEGUN);
    assertThat(handover.why())
        .isEqualTo("it was replaced by another switchover, to m3, by bob@desk");
  }

  @Test
  void aTargetThatIsGoneEndsIt() {
    handover.on(planned("m2"));
    handover.on(gone("m3", Cause.CAUSE_SESSION_EXPIRED));
    handover.on(gone("m2", Cause.CAUSE_SUPERSEDED));
    handover.on(gone("m2", Cause.CAUSE_PROVEN_DEAD));
    assertThat(handover.state()).isEqualTo(HandoverTracker.State.WAITING);

    String line = handover.on(gone("m2", Cause.CAUSE_LEFT));
    assertThat(line).startsWith("00:00:00.000  g             m2 is gone (LEFT)");
    assertThat(handover.state()).isEqualTo(HandoverTracker.State.NOT_BEGUN);
    assertThat(handover.why())
        .isEqualTo(
            "m2 is gone (LEFT); the handover may still begin if it returns within 30s of the"
                + " request");
  }

  @Test
  void aTargetMayGoOnceItHasBegun() {
    handover.on(revoked(Cause.CAUSE_SWITCHOVER, "m2"));
    handover.on(gone("m2", Cause.CAUSE_LEFT));

    assertThat(handover.state()).isEqualTo(HandoverTracker.State.RUNNING);
  }

  @Test
  void aLeaseThatIsTakenForAnotherReasonEndsIt() {
    handover.on(planned("m2"));
    handover.on(revoked(Cause.CAUSE_UNHEALTHY, ""));

    assertThat(handover.state()).isEqualTo(HandoverTracker.State.NOT_BEGUN);
    assertThat(handover.why()).isEqualTo("m1 was told to step down in the meantime: UNHEALTHY");
  }

  @Test
  void aLeaseThatIsHandedToSomebodyElseEndsIt() {
    handover.on(planned("m2"));
    handover.on(revoked(Cause.CAUSE_SWITCHOVER, "m3"));

    assertThat(handover.why())
        .isEqualTo("m1 was told to step down in the meantime: SWITCHOVER, to m3");
  }

  @Test
  void whereNobodyIsNamedAnybodyWillDo() {
    HandoverTracker anybody = toldTo("");
    anybody.on(planned(""));
    anybody.on(revoked(Cause.CAUSE_SWITCHOVER, "m3"));

    assertThat(anybody.state()).isEqualTo(HandoverTracker.State.RUNNING);
  }

  @Test
  void anActiveThatIsLostBeforeEndsIt() {
    handover.on(planned("m2"));
    handover.on(of("LEASE_STARTED", Cause.CAUSE_UNSPECIFIED));
    assertThat(handover.state()).isEqualTo(HandoverTracker.State.WAITING);

    handover.on(of("LEASE_ENDED", Cause.CAUSE_SESSION_EXPIRED));
    assertThat(handover.state()).isEqualTo(HandoverTracker.State.NOT_BEGUN);
    assertThat(handover.why()).isEqualTo("m1's lease ended in the meantime: SESSION_EXPIRED");
  }

  @Test
  void aGroupThatIsDeletedBeforeEndsIt() {
    handover.on(planned("m2"));
    handover.on(of("GROUP_DELETED", Cause.CAUSE_REQUESTED));

    assertThat(handover.state()).isEqualTo(HandoverTracker.State.GROUP_DELETED);
  }

  @Test
  void othersSlotsAndGroupsAreNotItsOwn() {
    handover.on(planned("m2"));
    handover.on(dropped(Cause.CAUSE_DEADLINE_PASSED).toBuilder().setSlot(1).build());
    handover.on(dropped(Cause.CAUSE_DEADLINE_PASSED).toBuilder().setGroup("other").build());
    handover.on(gone("m2", Cause.CAUSE_LEFT).toBuilder().setGroup("other").build());

    assertThat(handover.state()).isEqualTo(HandoverTracker.State.WAITING);
  }

  private static HandoverTracker toldTo(String member) {
    return new HandoverTracker(
        SwitchoverRequest.newBuilder().setGroup("g").setTo(member).setWaitMillis(30_000).build(),
        EPOCH);
  }

  private static Event planned(String target) {
    return of("SWITCHOVER_PLANNED", Cause.CAUSE_SWITCHOVER).toBuilder()
        .putDetails("target", target)
        .build();
  }

  private static Event revoked(Cause cause, String target) {
    return of("LEASE_REVOKED", cause).toBuilder().putDetails("target", target).build();
  }

  private static Event dropped(Cause cause) {
    return of("SWITCHOVER_DROPPED", cause).toBuilder().clearMember().clearEpoch().build();
  }

  private static Event gone(String member, Cause cause) {
    return of("MEMBER_GONE", cause).toBuilder().setMember(member).clearEpoch().build();
  }

  private static Event of(String type, Cause cause) {
    return Event.newBuilder()
        .setType(type)
        .setGroup("g")
        .setMember("m1")
        .setEpoch(EPOCH)
        .setCause(cause)
        .build();
  }
}
