# shellcheck shell=bash
# shellcheck disable=SC2154,SC2034 # Variables are shared with scripts/demo, lib.sh and the acts.
# Functions shared by the demo's acts. An act is one scenario: a file act-NAME.sh that defines the function act_NAME.
# It creates its own groups, starts the nodes it needs, injects a fault, checks the outcome in the cluster and in the
# nodes' logs, prints a summary, and stops its nodes. A node's process, log and fault injection directory are all named
# GROUP.MEMBER (see InjectedFaults in examples/scheduler).

demo_d=$(dirname "${BASH_SOURCE[0]}")
# shellcheck source-path=SCRIPTDIR source=json.sh
source "$demo_d/json.sh"

# All acts, in the order in which --all runs them.
acts=(active-passive n-active sharded all-active manual-failover drain unhealthy hung resync flap observe
  coordinator-loss)

for act in "${acts[@]}"; do
  # shellcheck source=/dev/null
  source "$demo_d/act-$act.sh"
done
# The act that is currently running.
act=""
summary=()

is_act() { [[ -n $1 && " ${acts[*]} " == *" $1 "* ]]; }

# run_acts ACT...
run_acts() {
  local started_at
  narrate "Starting three coordinators. Each act creates its own groups in this cluster."
  start_coordinators
  for act in "$@"; do
    started_at=$(now_millis)
    "act_${act//-/_}"
    narrate "($((($(now_millis) - started_at) / 1000)) s)"
  done
  act=""
}

# verified TEXT: prints what the act has verified, and adds it to the summary.
verified() {
  printf '   \033[1mVerified:\033[0m %s\n' "$1"
  summary+=("$(printf '%-17s %s' "$act" "$1")")
}

print_summary() {
  printf '\nSummary:\n\n'
  printf '  %s\n' "${summary[@]}"
}

# assert DESCRIPTION COMMAND...: fails the demo unless the command succeeds.
assert() {
  local what=$1
  shift
  "$@" || fail "assertion failed: $what"
}

# not COMMAND...: negates the command. Do not use it on a cluster query, because a failed query would count as success.
not() { ! "$@"; }

# ------------------------------------------------------------------ nodes

# create_groups: creates the groups that are defined on standard input, in the format of "baton apply -f".
create_groups() {
  cli apply -f - --reason "scripts/demo" >>"$dir/apply.txt" 2>&1 ||
    fail "could not create a group: $(tail -n 3 "$dir/apply.txt")"
}

# slot_node GROUP MEMBER [OPTION...]: starts a node that serves the slots it is granted; see SlotNodeMain.
slot_node() { launch SlotNodeMain "$@"; }

# job_node GROUP MEMBER [OPTION...]: starts a node that runs the jobs in the database; see NodeMain.
job_node() { launch NodeMain "$@" --database-url "$database_url"; }

launch() {
  local main=$1 group=$2 member=$3
  shift 3
  mkdir -p "$dir/$group.$member"
  start "$group.$member" "${run_example[@]}" "io.baton.example.$main" --group "$group" --member "$member" \
    --endpoints "$BATON_ENDPOINTS" --state-dir "$dir/$group.$member/state" --trouble-dir "$dir/$group.$member" "$@"
}

# start_pair GROUP [slot_node | job_node]: starts the active node a and the standby b. Sets epoch.
start_pair() {
  local kind=${2:-slot_node}
  "$kind" "$1" a
  await 90 "a of $1 to be active" became_active "$1" a 0
  "$kind" "$1" b
  await_ready "$1" a b
  epoch=$(logged_epoch "$1" a)
  assert "a is active with epoch $epoch" holds_slot "$1" a "$epoch"
}

# peer_node GROUP MEMBER: starts a job node that also listens for hold-if-peers-agree requests from other members.
peer_node() { job_node "$@" --peers "127.0.0.1:$(free_ports 1)"; }

# start_job_pair GROUP [job_node | peer_node]: starts a job database, and a pair of nodes that use it. Sets epoch.
start_job_pair() {
  start_database "$1.database"
  await_database "$1.database"
  start_pair "$1" "${2:-job_node}"
}

# audit_jobs: fails the demo if a job was lost or ran twice. Sets jobs to the number of submitted jobs.
audit_jobs() {
  local report
  report=$(run_job_audit) || fail "the job audit failed:"$'\n'"$report"
  jobs=$(sed -n 's/^jobs submitted *//p' <<<"$report")
}

# inject_fault GROUP MEMBER KIND [TEXT], clear_fault GROUP MEMBER KIND: see InjectedFaults for the kinds.
inject_fault() { echo "${4:-}" >"$dir/$1.$2/$3"; }
clear_fault() { rm -f "$dir/$1.$2/$3"; }

# crash GROUP MEMBER
crash() {
  signal "$1.$2" KILL
  await 10 "$2 of $1 to exit" is_gone "$1.$2"
}

# stop_groups GROUP...: stops the nodes and the database of each group.
stop_groups() {
  local group name names=()
  for group in "$@"; do
    for name in $(processes); do
      [[ $name != "$group".* ]] || names+=("$name")
    done
  done
  stop_processes "${names[@]}"
}

# ------------------------------------------------------------------ node logs

# last_logged GROUP MEMBER EVENT FIELD: prints the field from the last such event in the log, or nothing.
last_logged() { grep "^event=$3 " "$dir/$1.$2.log" | tail -n 1 | field "$4" || true; }

# count_logged GROUP MEMBER PATTERN: prints the number of matching log lines.
count_logged() { grep -cE -- "$3" "$dir/$1.$2.log" || true; }

# logged_epoch GROUP MEMBER: prints the epoch of the member's last activation, or 0 if it was never active.
logged_epoch() {
  local logged
  logged=$(last_logged "$1" "$2" active epoch)
  echo "${logged:-0}"
}

# became_active GROUP MEMBER EPOCH: checks whether the member became active with an epoch greater than EPOCH.
became_active() { (($(logged_epoch "$1" "$2") > $3)); }

either_became_active() { became_active "$1" a "$2" || became_active "$1" b "$2"; }
never_active() { not log_has "$1.$2" '^event=active '; }
never_stopped() { not log_has "$1.$2" '^event=(passivating|passive) '; }

# ------------------------------------------------------------------ cluster queries

members() { cli members "$1" -o json | rows .; }
leases() { cli leases "$1" -o json | rows .; }

# events [GROUP]: prints the history as rows, oldest first.
events() { cli history "$@" --limit 1000 -o json | rows .; }

# is_member GROUP MEMBER NAME=VALUE...
is_member() {
  local group=$1 id=$2
  shift 2
  [[ -n $(members "$group" | having id="$id" "$@") ]]
}

# are_ready GROUP MEMBER...
are_ready() {
  local group=$1 id ready
  shift
  ready=" $(members "$group" | having presence=PRESENT readiness=READY | cell id | tr '\n' ' ')"
  for id in "$@"; do [[ $ready == *" $id "* ]] || return 1; done
}

await_ready() { await 90 "members ${*:2} of $1 to be ready" are_ready "$@"; }

# holder GROUP [SLOT]: prints the slot's holder, or nothing if the slot is free.
holder() { leases "$1" | having slot="${2:-0}" | cell member; }

# holds_slot GROUP MEMBER EPOCH [SLOT]: checks that exactly this lease exists and is not revoked.
holds_slot() {
  [[ -n $(leases "$1" | having slot="${4:-0}" member="$2" epoch="$3" revokedAtRevision=0) ]]
}

# is_free GROUP: checks that the group has no leases.
is_free() {
  local all
  all=$(leases "$1") && [[ -z $all ]]
}

# events_like GROUP NAME=VALUE...
events_like() {
  local group=$1
  shift
  events "$group" | having "$@"
}

has_event() { [[ -n $(events_like "$@") ]]; }

has_no_event() {
  local found
  found=$(events_like "$@") && [[ -z $found ]]
}

# is_held_back GROUP RULE: checks that this rule prevents the group's slot from being granted.
is_held_back() { [[ $(cli explain "$1" -o json | value heldBack) == "$2" ]]; }

# status_contains TEXT: checks that the output of "baton status" contains the text.
status_contains() { [[ $(cli status) == *"$1"* ]]; }
