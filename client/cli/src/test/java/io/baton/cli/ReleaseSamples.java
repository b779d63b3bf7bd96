package io.baton.cli;

import io.baton.proto.v1.Actor;
import io.baton.proto.v1.Cause;
import io.baton.proto.v1.Event;
import io.baton.proto.v1.Lease;
import io.baton.proto.v1.OnDemoteDeadline;
import io.baton.proto.v1.PendingRelease;

/** Leases and events of a planned handover of epoch 42 from sched-a to sched-b. */
final class ReleaseSamples {
  static final Actor BOB = Actor.newBuilder().setName("bob@desk").build();

  private ReleaseSamples() {}

  /** Returns a lease with a pending release that has 4m 48s left until its deadline. */
  static Lease releasing(Cause cause, OnDemoteDeadline onDeadline) {
    return Samples.lease().toBuilder()
        .setMember("sched-a")
        .setRelease(
            PendingRelease.newBuilder()
                .setRequestedAtRevision(50)
                .setRequestedAtMillis(Samples.AT - 12_000)
                .setCause(cause)
                .setTarget("sched-b")
                .setActor(BOB)
                .setRemainingMillis(288_000)
                .setOnDeadline(onDeadline))
        .build();
  }

  /** Returns an event of the old lease. The details are alternating names and values. */
  static Event ofHolder(long revision, String type, Cause cause, long atMillis, String... details) {
    Event.Builder event = Samples.event(revision, type, "sched-a", 42, cause, atMillis).toBuilder();
    for (int i = 0; i < details.length; i += 2) {
      event.putDetails(details[i], details[i + 1]);
    }
    return event.setActor(BOB).build();
  }

  static Event forcedEnd(long revision) {
    return ofHolder(
        revision,
        "LEASE_ENDED",
        Cause.CAUSE_STOPPED,
        9_000,
        "stop",
        "forced",
        "stop_detail",
        "killed with SIGKILL");
  }

  static CommandRun run(FakeCoordinator coordinator, String line) {
    return CommandRun.of((line + " -e " + coordinator.address()).split(" "));
  }
}
