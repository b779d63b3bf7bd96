#!/usr/bin/env bash
# Usage: private-cron.sh LOG COMMAND...
# Runs Debian's cron with one crontab line, which starts the command every minute. A mount namespace hides the
# machine's own crontabs and PID file.
set -euo pipefail

[[ ${1:-} == --unshared ]] || exec unshare --mount "$0" --unshared "$@"
log=$2
shift 2

for directory in /run /var/spool/cron /etc/cron.d; do
  mount -t tmpfs -o mode=755 private-cron "$directory"
done
umask 077
: >/run/empty
[[ ! -e /etc/crontab ]] || mount --bind /run/empty /etc/crontab
mkdir /var/spool/cron/crontabs
{
  echo 'MAILTO=""'
  env | grep -E '^(BATON_[A-Z_]+|TRIAL_[A-Z_]+|LD_PRELOAD)=.'
  echo "* * * * * ${*@Q} >>${log@Q} 2>&1"
} >/var/spool/cron/crontabs/root
exec cron -f -L 0
