#!/bin/sh
# The SHELL of the crontabs in CrontabFaultsIT, installed as record-sh and record-bash. It notes each start of a line,
# gives the run a directory of its own in $RUN, and passes its arguments to the real shell.
set -eu
minute=$((${BATON_DUE_MILLIS:-$(date +%s)000} / 60000))
echo "$minute-$LINE" >>"$HOME/starts"
export RUN="$HOME/$minute-$LINE"
mkdir -p "$RUN"
# Programs such as flock start $SHELL too.
SHELL=/bin/${0##*-}
status=0
"$SHELL" "$@" || status=$?
echo $status >"$RUN/.part"
mv "$RUN/.part" "$RUN/status"
exit $status
