# shellcheck shell=bash disable=SC2034,SC2154
# The check action: finds the programs and the data directory, and rejects a setup that cannot work.

check() {
  [[ -e /proc/self/cwd ]] || fail "the postgres recipe requires Linux"
  ((EUID != 0)) || fail "PostgreSQL does not run as root; start baton run as the owner of the data directory"
  [[ ${BATON_ADDRESS:-} == ?*:+([0-9]) ]] ||
    fail "the postgres recipe requires --address HOST:PORT, at which the other members reach this server"
  find_programs
  find_paths
  check_directory
  [[ ! -e $user_config ]] || check_settings
  printf '%s\n' stop-signal=INT synchronous=yes \
    "env.BATON_POSTGRES_BIN=$bin" "env.BATON_POSTGRES_DATA=$data" "env.BATON_POSTGRES_CONFIG=$user_config"
}

# Uses the programs beside the server. They have its version, and start faster than Debian's wrappers.
find_programs() {
  local server program version
  server=$(type -P "${server_command[0]}") ||
    fail "cannot find ${server_command[0]}; give its full path, such as /usr/lib/postgresql/15/bin/postgres"
  server=$(realpath "$server")
  [[ $server == */postgres ]] || fail "the command must be the server program postgres, not ${server_command[0]}"
  bin=${server%/*}
  for program in psql pg_controldata pg_rewind pg_basebackup; do
    [[ -x $bin/$program ]] || fail "cannot find $program in $bin"
  done
  version=$("$server" --version)
  [[ $version =~ \)\ ([0-9]+) && ${BASH_REMATCH[1]} -ge 14 ]] ||
    fail "the postgres recipe requires PostgreSQL 14 or later, but found $version"
}

setting() { "$bin/postgres" -C "$1" "${server_command[@]:1}" -c log_min_messages=fatal || exit 1; }

find_paths() {
  local argument previous='' name
  data=${PGDATA:-}
  user_config=
  for argument in "${server_command[@]:1}"; do
    [[ $previous != -[Dc] ]] || argument=$previous$argument
    previous=$argument
    case $argument in
      -D?*) data=${argument#-D} ;;
      -[-c]config[-_]file=*) user_config=${argument#*=} ;;
      -[-c]*=*)
        name=${argument:2}
        name=${name%%=*}
        name=${name//-/_}
        [[ ! ${name,,} =~ ^($managed_settings)$ ]] || fail "Baton manages $name; remove it from the command"
        ;;
    esac
  done
  [[ -n $data$user_config ]] || fail "the command names no data directory; add -D DIRECTORY"
  [[ -z $user_config || -r $user_config ]] || fail "cannot read the configuration file $user_config"
  [[ -z $data ]] || create_data_directory
  user_config=$(realpath -ms "${user_config:-$data/postgresql.conf}")
  [[ ! -e $user_config ]] || data=$(setting data_directory)
  data=$(realpath -m "$data")
}

create_data_directory() { (umask 077 && mkdir -p "$data") || fail "cannot create the data directory $data"; }

check_directory() {
  create_data_directory
  [[ -O $data && -w $data ]] || fail "the data directory $data must belong to the user $(id -un)"
  ! find_postmaster || fail "PostgreSQL is already running in $data with PID $postmaster; stop it first"
  [[ ! -e $data/recovery.signal ]] || fail "$data has a recovery.signal; finish that recovery without Baton first"
  [[ ! -e $data/lost+found || -r $data/lost+found ]] ||
    fail "pg_basebackup and pg_rewind cannot read $data/lost+found; remove it, or use a subdirectory for the data"
  [[ ! -e $data/pg_wal || $(stat -c %d "$data/pg_wal") == "$(stat -c %d "$data")" ]] ||
    fail "$data/pg_wal is a mount point, which cannot be moved aside; use a symbolic link"
  local others=("$data"/!(*.conf|conf.d|*.crt|*.key|*.pem|lost+found))
  [[ -e $data/PG_VERSION || -e $data/$state_name || ${#others[@]} -eq 0 ]] ||
    fail "$data is neither empty nor a PostgreSQL data directory: it contains ${others[0]##*/}"
}

check_settings() {
  [[ $(setting wal_level) != minimal && $(setting max_wal_senders) != 0 && $(setting max_replication_slots) != 0 ]] ||
    fail "replication requires wal_level = replica or logical, and max_wal_senders and max_replication_slots above 0"
  [[ $(setting synchronous_commit) == @(on|remote_apply) ]] ||
    log "synchronous_commit is neither on nor remote_apply, so even a synchronous group can lose acknowledged commits"
}
