# shellcheck shell=bash
# What scripts/demo --secure adds to the story: certificates, roles, and those who are refused.
# The variables are scripts/demo's.
# shellcheck disable=SC2154

# issue NAME OPTION...: into $dir/keys/NAME.
issue() { "$baton" certs issue "$@" --ca "$dir/ca" --to "$dir/keys/$1" | sed 's/^/   /'; }

act_certificates() {
  title "A certificate for everybody"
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

# From then on the story is told by an operator.
give_roles() {
  export BATON_CREDENTIALS=$dir/keys/admin
  show access grant admin admin
  show access grant operator operator
  show access grant 'node-*' agent --groups "$group"
  show access grant mailer agent --groups mail --token "$dir/keys/mailer/token"
  cp "$dir/ca/ca.crt" "$dir/keys/mailer"
  show access enable
  show access list
  BATON_CREDENTIALS=$dir/keys/operator
}

audit_line() { cat "$dir"/n[0-9].log | grep 'audit: refused' | grep -- "$1" | tail -n 1; }
is_audited() { audit_line "$1" >/dev/null; }

show_audit() {
  await 20 "an audit line with '$1'" is_audited "$1"
  explain "  $(audit_line "$1" | sed 's/.*audit: /audit: /')" ""
}

# refused WHO CREDENTIALS WHY VERB...
refused() {
  local who=$1 keys=$2 why=$3 said status=0
  shift 3
  said=$(BATON_CREDENTIALS=${keys:+$dir/keys/$keys} ask "$@" 2>&1) || status=$?
  [[ $status == 8 && $said == *"$why"* ]] || fail "$who was not refused as it should be ($status): $said"
  explain "$who:" "  $said"
  show_audit "$why"
}

# refused_member WHO CREDENTIALS WHY MEMBER
refused_member() {
  BATON_CREDENTIALS=$dir/keys/$2 start "refused-$2" "$baton" run "$group" --member "$4" -- touch "$dir/intruded"
  await 60 "$1 to be refused" says "refused-$2" "$3"
  stop_processes "refused-$2"
  explain "$1:" "  $(grep -m 1 -- "$3" "$dir/refused-$2.log")"
  show_audit "$3"
}

act_refusals() {
  title "Who is refused"
  local before
  before=$(role_changes)
  "$baton" certs init --ca "$dir/other-ca" >/dev/null
  "$baton" certs issue admin --ca "$dir/other-ca" --to "$dir/keys/foreign" >/dev/null
  cp "$dir/ca/ca.crt" "$dir/keys/foreign"
  refused "No certificate" "" "requires TLS with a client certificate or a token" status
  refused "A wrong certificate: a node's, for an order" node-1 "has the role agent" switchover "$group"
  refused "A certificate without a role" stranger "has no role" status
  refused "An expired certificate" expired "expired at" status
  refused "The admin's name, from another authority" foreign "is not a client certificate from a trusted CA" switchover "$group"
  refused "An operator who wants more" operator "requires the role admin" access grant operator admin
  refused_member "A token for another group" mailer "is not authorized for group $group" mailer
  refused_member "A member with another's name" node-1 "may not act as member node-2" node-2
  [[ ! -e $dir/intruded && $(role_changes) == "$before" ]] || fail "somebody who was refused has changed a role."
  [[ $(ask history "$group") == *"operator (certificate)"* ]] || fail "history does not name the operator."
}
