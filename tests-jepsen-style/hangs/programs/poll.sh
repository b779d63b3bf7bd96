#!/bin/sh
# Polls the peer with curl, which has no timeout by default.
while curl --silent --show-error --output response "$PEER"; do
  echo "$(date +%s%3N) $MEMBER $BATON_EPOCH 0 $$" >>"$WORK_LOG"
  sleep 0.5
done
exit 1
