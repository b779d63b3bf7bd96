#!/bin/sh
# A recipe whose service is a few files. A test replaces or extends an action with the file on-ACTION.
cd "$2" || exit
[ "$1" = probe ] || echo "$1 $BATON_SERVICE${BATON_SYNC_STANDBYS:+ $BATON_SYNC_STANDBYS}${BATON_RESTART:+ restart=$BATON_RESTART}${BATON_RECLONE:+ reclone}" >>actions
# shellcheck source=/dev/null
[ ! -e "on-$1" ] || . "./on-$1"

case $1 in
  check) printf '%s\n' stop-signal=USR1 synchronous=yes 'operations=detach restart reclone' env.CHECKED=yes ;;
  start)
    rm -f primary
    trap 'echo stop-signal >>actions; exit' USR1
    trap 'exit 0' TERM
    echo $$ >pid
    sleep 600 &
    wait
    ;;
  probe)
    [ -e position ] || exec echo role=empty
    if [ "$BATON_SERVICE" = stopped ]; then
      echo role=stopped
    else
      kill -0 "$(cat pid 2>/dev/null)" 2>/dev/null || exec echo role=stopped
      if [ -e primary ]; then echo role=primary; else echo role=replica; fi
      echo ready=yes
    fi
    cat position
    ;;
  follow)
    if [ "$BATON_SERVICE" = stopped ]; then
      rm -f diverged
      printf '%s\n' data=copy offset=0 >position
    else
      kill -0 "$(cat pid)" || exit
      [ ! -e diverged ] || exit 10
    fi
    ;;
  promote) echo "$BATON_EPOCH" >primary ;;
  demote) rm primary ;;
esac
