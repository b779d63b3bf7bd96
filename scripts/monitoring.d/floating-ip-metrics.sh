#!/usr/bin/env bash
# Prints the metrics of a supervisor that holds a floating IP address. scripts/monitoring runs it in network and PID
# namespaces of its own, where all ports are free, and whose processes are killed when this script exits.
#
# Usage: floating-ip-metrics.sh BATON
set -euo pipefail
# shellcheck source-path=SCRIPTDIR source=../lib.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib.sh"

(($$ == 1)) || fail "this script must run in its own namespaces; run scripts/monitoring instead."
baton=$1
port=7080
PATH=$PATH:/usr/sbin:/sbin
unset BATON_ENDPOINTS BATON_CREDENTIALS

ip link add floating type veth peer name floating-peer
for link in lo floating floating-peer; do ip link set "$link" up; done

"$baton" server --dev >&2 &
"$baton" group create web --ttl 15s --timeout 120s >&2
"$baton" run web --member web-a --ip 192.0.2.10/24 --dev floating --http "127.0.0.1:$port" -- sleep infinity >&2 &
await 120 "the supervisor to become active" http_ok "$port" /active
curl --silent --show-error --fail --noproxy '*' "http://127.0.0.1:$port/metrics"
