package io.baton.coordinator.rpc.text;

import io.baton.coordinator.state.model.PendingDelay;

/** Names the timers of the replicated state for people. */
final class WaitText {
  private WaitText() {}

  /** Returns the name of a wait, to follow "The". */
  static String of(PendingDelay.Kind kind) {
    return switch (kind) {
      case LOCK_DELAY -> "lock delay";
      case COOL_DOWN -> "cool-down";
      case FLAP -> "flap window of a failover";
      case PAUSE -> "pause";
      case SWITCHOVER -> "wait for a switchover's successor";
      case CALM -> "time for which failures are counted";
      case GATHER -> "wait for the first members";
      case RETURN -> "wait for a restarting member";
      case RESTORE, OLD_COPY -> "wait for the leases from before a restore";
      case RELEASE -> "wait for the holder to finish its work";
      case RECOVERY -> "recovery time after an aborted handover";
      case POSITIONS -> "wait for the members' positions";
      case CATCH_UP -> "wait for a successor to catch up";
      case ABSENCE -> "wait for an absent member";
      case DRAIN -> "drain";
      case FAILED_START, MOVE_BACKOFF, RETRY -> "wait before a member is tried again";
      case SLOT_BACKOFF -> "wait before a failing slot is tried again";
      case SLOT_RECOVERY -> "time in which a slot had to prove itself";
      case PROBATION, PROOF -> "time in which a holder had to prove itself";
      case RESTORED_CLAIM, CLAIM_GRACE -> "wait for the last holder's claim";
      case HOLDER_GIVEN_UP, AWAITED_PEER, LAST_PROMISE -> "wait for the peers' promises to end";
    };
  }
}
