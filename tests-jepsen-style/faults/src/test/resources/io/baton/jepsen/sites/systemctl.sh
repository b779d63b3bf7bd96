#!/usr/bin/env bash
# Stands in for systemctl on a drill's machine, with the commands and environment files of Baton's two units. It does
# not restart a unit that fails. "default" starts the enabled units, as a boot does.
set -euo pipefail
shopt -s nullglob
cd "${DISK:?}"

# Word splitting of OPTIONS and COMMAND is intended, as in the unit.
# shellcheck disable=SC1090,SC1091,SC2086,SC2154
run_unit() {
  set -a
  unset BATON_ENDPOINTS BATON_CREDENTIALS
  if [[ $1 == baton-server ]]; then
    [[ ! -f /etc/default/baton-server ]] || source /etc/default/baton-server
    exec baton server --config /etc/baton/baton.yaml
  fi
  source "/etc/baton/${1#baton-run@}.env"
  exec baton run "${1#baton-run@}" $OPTIONS -- $COMMAND
}

start() {
  [[ ! -f $1.log ]] || mv --backup=numbered "$1.log" "$1.log.old"
  run_unit "$1" </dev/null >"$1.log" 2>&1 &
  echo $! >"/run/$1.pid"
}

case $* in
  default) for unit in enabled/*; do start "${unit#enabled/}"; done ;;
  "enable --now baton-"*) touch "enabled/$3" && start "$3" ;;
  "start baton-"*) start "$2" ;;
  "stop baton-"*)
    pid=$(<"/run/$2.pid")
    kill "$pid"
    while kill -0 "$pid" 2>/dev/null; do sleep 0.05; done
    ;;
  *)
    echo "systemctl $*: not supported in a drill" >&2
    exit 1
    ;;
esac
