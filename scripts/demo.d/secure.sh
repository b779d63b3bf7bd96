# shellcheck shell=bash
# The additional steps of scripts/demo --secure: certificates, roles, and rejected requests.
# The variables are set by scripts/demo.
# shellcheck disable=SC2154

# issue NAME OPTION...: issues a certificate into $dir/keys/NAME.
issue() { "$baton" certs issue "$@" --ca "$dir/ca" --to "$dir/keys/$1" | sed 's/^/   /'; }

step_certificates() {
  title "Issue certificates"
  local name
  show certs init --ca "$dir/ca"
  issue expired --valid 1s
  for name in $(coordinators); do issue "coordinator-$name" --host 127.0.0.1; done
  for name in admin operator stranger "${nodes[@]}"; do issue "$name"; done
  cat >>"$dir/baton.yaml" <<'TLS'
tls:
  ca: keys/coordinator-${BATON_NODE_ID}/ca.crt
  cert: keys/coordinator-${BATON_NODE_ID}/tls.crt
  key: keys/coordinator-${BATON_NODE_ID}/tls.key
TLS
}

# Grants the roles. The rest of the demo runs with the operator's credentials.
grant_roles() {
  export BATON_CREDENTIALS=$dir/keys/admin
  show access grant operator operator
  show access grant 'node-*' agent --groups "$group"
  show access grant mailer agent --groups mail --token "$dir/keys/mailer/token"
  cp "$dir/ca/ca.crt" "$dir/keys/mailer"
  show access list
  BATON_CREDENTIALS=$dir/keys/operator
}

audit_line() { cat "$dir"/n[0-9].log | grep 'audit: refused' | grep -- "$1" | tail -n 1; }
is_audited() { audit_line "$1" >/dev/null; }

show_audit() {
  await 20 "an audit line with '$1'" is_audited "$1"
  narrate "  $(audit_line "$1" | sed 's/.*audit: /audit: /')" ""
}

# expect_rejected DESCRIPTION CREDENTIALS MESSAGE ARGUMENT...: expects the CLI to exit with code 8 and print MESSAGE,
# and the audit log to record the rejection.
expect_rejected() {
  local who=$1 keys=$2 why=$3 output status=0
  shift 3
  output=$(BATON_CREDENTIALS=${keys:+$dir/keys/$keys} cli "$@" 2>&1) || status=$?
  [[ $status == 8 && $output == *"$why"* ]] ||
    fail "$who: expected exit code 8 and '$why', but got exit code $status: $output"
  narrate "$who:" "  $output"
  show_audit "$why"
}

# expect_member_rejected DESCRIPTION CREDENTIALS MESSAGE MEMBER: expects "baton run" to be rejected with MESSAGE.
expect_member_rejected() {
  BATON_CREDENTIALS=$dir/keys/$2 start "refused-$2" "$baton" run "$group" --member "$4" -- touch "$dir/intruded"
  await 60 "the rejection '$3'" log_has "refused-$2" "$3"
  stop_processes "refused-$2"
  narrate "$1:" "  $(grep -m 1 -- "$3" "$dir/refused-$2.log")"
  show_audit "$3"
}

step_rejections() {
  title "Try unauthorized requests"
  local before
  before=$(role_changes)
  "$baton" certs init --ca "$dir/other-ca" >/dev/null
  "$baton" certs issue admin --ca "$dir/other-ca" --to "$dir/keys/foreign" >/dev/null
  cp "$dir/ca/ca.crt" "$dir/keys/foreign"
  expect_rejected "No certificate" "" "requires TLS with a client certificate or a token" status
  expect_rejected "A node's certificate, used for a switchover" node-1 "has the role agent" switchover "$group"
  expect_rejected "A certificate without a role" stranger "has no role" status
  expect_rejected "An expired certificate" expired "expired at" status
  expect_rejected "A certificate with the admin's name, from another CA" foreign "is not a client certificate from a trusted CA" switchover "$group"
  expect_rejected "An operator who tries to become admin" operator "requires the role admin" access grant operator admin
  expect_member_rejected "A token for another group" mailer "is not authorized for group $group" mailer
  expect_member_rejected "A member that uses another member's name" node-1 "may not act as member node-2" node-2
  [[ ! -e $dir/intruded && $(role_changes) == "$before" ]] || fail "a rejected client caused a role change."
  [[ $(cli history "$group") == *"operator (certificate)"* ]] || fail "the history does not name the operator."
}
