# shellcheck shell=bash
# shellcheck disable=SC2154 # Set by scripts/demo, lib.sh and acts.sh.

# Each row has a value of on-coordinator-loss and two functions. The first checks the behavior while the quorum is lost,
# and the second checks it after the coordinators are back. Both are called with the group.
coordinator_loss_policies=(
  "stop                stops_by_itself             resumes_with_new_epoch"
  "hold-if-fenced      continues_unconfirmed       is_confirmed_again"
  "hold-if-peers-agree continues_while_b_agrees    keeps_its_lease"
  "hold-if-peers-agree stops_without_b             resumes_after_restart"
)

act_coordinator_loss() {
  local row policy while_lost after
  title "coordinator loss: two of three coordinators fail"
  for row in "${coordinator_loss_policies[@]}"; do
    read -r policy while_lost after <<<"$row"
    lose_coordinators_under "$policy" "$while_lost" "$after"
  done
}

losses=0

# lose_coordinators_under POLICY DURING AFTER: runs one row. The TTL is longer than in other acts, because it determines
# how long a new leader waits for agents to reconnect, and a slow machine needs that time.
lose_coordinators_under() {
  local group id lead other lost_at
  losses=$((losses + 1))
  group=loss-$losses
  create_groups <<SPEC
group: $group
on-coordinator-loss: $1
ttl: 8s
SPEC
  start_job_pair "$group" peer_node
  if [[ $1 == hold-if-peers-agree ]]; then
    await 30 "a to acknowledge its peer list" has_event "$group" type=PEERS_ACKNOWLEDGED member=a
  fi
  await 90 "the coordinators to elect a leader" has_other_leader ""
  lead=$(leader)
  other=$(coordinators | grep -v "$lead" | head -n 1)
  narrate "$1: a runs the jobs with epoch $epoch. We freeze the coordinator leader $lead and kill $other."
  lost_at=$(now_millis)
  signal "$lead" STOP
  signal "$other" KILL
  "$2" "$group"
  assert "b has not become active" never_active "$group" b
  signal "$lead" CONT
  start_coordinator "$other"
  for id in "$lead" "$other"; do await 90 "coordinator $id to be ready" is_up "$id"; done
  "$3" "$group"
  stop_groups "$group"
}

stops_by_itself() {
  await 60 "a to stop by itself" log_has "$1.a" "^event=passive .* epoch=$epoch cause=DEADLINE"
  narrate "a stopped at its lease deadline, $(($(last_logged "$1" a passive at) - lost_at)) ms after the quorum was lost."
}

resumes_with_new_epoch() {
  await 90 "a or b to become active" either_became_active "$1" "$epoch"
  audit_jobs
  verified "stop: a stopped by itself when the quorum was lost. The jobs resumed when it was restored (epoch $epoch -> $(leases "$1" | cell epoch)). Of $jobs jobs, none ran twice and none was lost."
}

continues_unconfirmed() {
  local before
  await 60 "a to report its lease as unconfirmed" log_has "$1.a" "^event=unconfirmed .* epoch=$epoch "
  audit_jobs
  before=$jobs
  await 30 "a to run jobs with an unconfirmed lease" has_more_jobs_than "$before"
  narrate "a reports its lease as unconfirmed and keeps working. It has run $((jobs - before)) more jobs."
}

has_more_jobs_than() {
  audit_jobs
  ((jobs > $1))
}

is_confirmed_again() {
  await 90 "a to be confirmed again" log_has "$1.a" "^event=confirmed .* epoch=$epoch "
  assert "a is active with the same epoch" holds_slot "$1" a "$epoch"
  assert "a never stopped" never_stopped "$1" a
  assert "b has never been active" never_active "$1" b
  assert "the database rejected no writes" not log_has "$1.a" '^event=refused '
  audit_jobs
  verified "hold-if-fenced: a kept working without a quorum, and its lease was confirmed again with the same epoch ($epoch). The fence rejected no writes. Of $jobs jobs, none ran twice and none was lost."
}

# Waits well beyond the TTL. If a had stopped at any time, its log would show it.
continues_while_b_agrees() {
  local before
  await 30 "the TTL to elapse" time_reached $((lost_at + 12000))
  assert "a has not stopped" never_stopped "$1" a
  audit_jobs
  before=$jobs
  await 30 "a to run jobs" has_more_jobs_than "$before"
  assert "a has not stopped" never_stopped "$1" a
  assert "a's lease was never unconfirmed" not log_has "$1.a" "^event=unconfirmed "
  narrate "a contacts b twice a second, and b promises to stay passive. a keeps working, and has run $((jobs - before)) more jobs."
}

keeps_its_lease() {
  await 90 "the cluster to report a as active" holds_slot "$1" a "$epoch"
  assert "a never stopped" never_stopped "$1" a
  assert "b has never been active" never_active "$1" b
  assert "the database rejected no writes" not log_has "$1.a" '^event=refused '
  audit_jobs
  verified "hold-if-peers-agree: a kept working without a quorum while b promised to stay passive, and still holds its lease (epoch $epoch). Of $jobs jobs, none ran twice and none was lost."
}

stops_without_b() {
  await 30 "the TTL to elapse" time_reached $((lost_at + 12000))
  assert "a has not stopped" never_stopped "$1" a
  crash "$1" b
  await 60 "a to stop by itself" log_has "$1.a" "^event=passive .* epoch=$epoch cause=DEADLINE"
  narrate "We kill b too. Without b's promises, a stops."
}

resumes_after_restart() {
  await 90 "a to be active again" became_active "$1" a "$epoch"
  audit_jobs
  verified "hold-if-peers-agree: a stopped by itself once b was gone too. It resumed when the quorum was restored (epoch $epoch -> $(leases "$1" | cell epoch)). Of $jobs jobs, none ran twice and none was lost."
}
