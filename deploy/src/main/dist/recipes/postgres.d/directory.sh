# shellcheck shell=bash disable=SC2034,SC2154
# Replaces the database files by renames within the data directory, which may be a mount point. Configuration files,
# certificates and logs stay in place. After an interruption, the following directories show how to continue. Their
# prefix keeps pg_rewind from copying them to other members.

download=$state/pgsql_tmp.download # An incomplete base backup.
outgoing=$state/pgsql_tmp.outgoing # This member's files, while they are moved or rewound.
incoming=$state/pgsql_tmp.incoming # A complete copy, while it is moved into place.

has_database() { [[ -e $data/PG_VERSION && -e $data/global/pg_control && ! -e $outgoing && ! -e $incoming ]]; }

create_state_directory() {
  [[ -d $state ]] || mkdir -p "$state"
}

# Moves the database files to $outgoing. Without global, which goes first, PostgreSQL cannot start.
take_out_database() {
  local entry
  mkdir -p "$outgoing"
  forget_data_id
  for entry in "$data"/{global,base,PG_VERSION,pg_!(*.*|log),backup_label*,backup_manifest,tablespace_map*,*.signal}; do
    [[ ! -e $entry ]] || mv "$entry" "$outgoing/"
  done
  sync "$outgoing" "$data"
}

# Keeps the files in $outgoing, if there are any, under a name that the recipe never uses again.
keep_old_database() {
  local old files=("$outgoing"/*)
  if ((${#files[@]} == 0)); then
    rmdir "$outgoing"
    return
  fi
  printf -v old '%s/pgsql_tmp.old-%(%Y%m%d-%H%M%S)T-%d' "$state" -1 $$
  mv -T "$outgoing" "$old"
  log "Moved the previous database files to $old; delete that directory when you no longer need it"
}

# install_database DIRECTORY: makes a complete copy this member's database.
install_database() {
  : >"$1/standby.signal"
  mv -T "$1" "$incoming"
  sync "$incoming" "$state"
  finish_installation
}

# Moves the files in $incoming into place. What remains are the primary's versions of files that this member has.
finish_installation() {
  local entry
  for entry in "$incoming"/{!(global),global}; do
    [[ ! -e $entry || -e $data/${entry##*/} ]] || mv "$entry" "$data/"
  done
  [[ $(stat -c %a "$data") == *7[05]0 ]] || chmod 700 "$data"
  sync "$data"
  rm -rf "$incoming"
}
