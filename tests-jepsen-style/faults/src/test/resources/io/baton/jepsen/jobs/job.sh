#!/bin/sh
# The command that "baton once" runs: it records its start, and then commits one row.
exec psql --no-psqlrc --quiet --output=/dev/null --set=ON_ERROR_STOP=1 "$TRIAL_DATABASE" <<SQL
INSERT INTO starts VALUES ('$BATON_JOB', $BATON_DUE_MILLIS, '$TRIAL_MACHINE', $(date +%s%3N));
BEGIN;
INSERT INTO commits VALUES ('$BATON_JOB', $BATON_DUE_MILLIS, '$TRIAL_MACHINE');
SELECT pg_sleep(1);
COMMIT;
SELECT pg_sleep(0.5);
SQL
