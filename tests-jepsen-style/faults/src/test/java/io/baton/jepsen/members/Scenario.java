package io.baton.jepsen.members;

import static io.baton.jepsen.members.GroupLayout.ACTIVE_PASSIVE;

/** One fault or operator command, and the group that it is applied to. */
enum Scenario {
  SWITCHOVER(ACTIVE_PASSIVE, Handovers::switchover),
  DRAIN_MEMBER(ACTIVE_PASSIVE, Handovers::drainMember),
  DRAIN_HOST(ACTIVE_PASSIVE, Handovers::drainHost),
  CRASH(ACTIVE_PASSIVE, Failures::crash),
  FREEZE(ACTIVE_PASSIVE, Failures::freeze),
  LEADER_FREEZE(ACTIVE_PASSIVE, Failures::freezeLeader),
  LEADER_CRASH(ACTIVE_PASSIVE, Failures::crashLeader),
  CRASH_WITH_LEADER(ACTIVE_PASSIVE, group -> Failures.crashWithLeader(group, 0)),
  CRASH_BEFORE_LEADER(ACTIVE_PASSIVE, group -> Failures.crashWithLeader(group, 2_000)),
  FAILED_CHECK(GroupLayout.HEALTH_CHECKED, Handovers::failCheck),
  STALLED_LOOP(GroupLayout.HEALTH_CHECKED, Handovers::stallLoop),
  MANUAL_FAILOVER(GroupLayout.MANUAL, Failures::crashAndFailOverManually),
  PEERS_AGREE_CRASH(GroupLayout.PEERS_AGREE, Failures::crash),
  N_ACTIVE_SWITCHOVER(GroupLayout.N_ACTIVE, Handovers::switchover),
  N_ACTIVE_CRASH(GroupLayout.N_ACTIVE, Failures::crash),
  ALL_ACTIVE_DRAIN(GroupLayout.ALL_ACTIVE, group -> Handovers.drainAndUndrain(group).drain()),
  ALL_ACTIVE_UNDRAIN(GroupLayout.ALL_ACTIVE, group -> Handovers.drainAndUndrain(group).undrain()),
  ALL_ACTIVE_CRASH(GroupLayout.ALL_ACTIVE, Failures::crashWhileWatched),
  SHARDS_DRAIN(GroupLayout.SHARDED, ShardMoves::drain),
  SHARDS_CRASH(GroupLayout.WEIGHTED_SHARDS, ShardMoves::crash);

  private interface Steps {
    long run(MemberGroup group) throws InterruptedException;
  }

  final GroupLayout layout;

  @SuppressWarnings("ImmutableEnumChecker") // The steps have no state.
  private final Steps steps;

  Scenario(GroupLayout layout, Steps steps) {
    this.layout = layout;
    this.steps = steps;
  }

  /** Runs on a settled group, asserts the outcome, and returns the nanoseconds that it measured. */
  long run(MemberGroup group) throws InterruptedException {
    long nanos = steps.run(group);
    group.awaitSettled();
    group.assertExclusive();
    return nanos;
  }
}
