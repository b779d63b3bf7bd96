# shellcheck shell=bash disable=SC2034,SC2154
# The data ID, which names this copy of the data. A copy without one reports no position, and is never promoted.

# Prints a value that differs in every copy of the directory. PostgreSQL updates pg_control in place, so the file keeps
# its inode and its creation time.
fingerprint() { stat -c '%i-%.9W' "$data/global/pg_control"; }

# Sets data_id. Returns 1 if there is none.
read_data_id() {
  data_id=
  [[ -e $state/data-id ]] && read -r data_id data_fingerprint <"$state/data-id"
}

has_own_data_id() {
  read_data_id && [[ ! -e $data/backup_label && $data_fingerprint == "$(fingerprint)" ]]
}

assign_data_id() {
  rm -f "$state/unused-clone"
  write_file "$state/data-id" "$(</proc/sys/kernel/random/uuid) $(fingerprint)"
  sync "$state/data-id" "$state"
}

forget_data_id() {
  rm -f "$state/data-id"
  sync "$state"
}

# Gives a new ID to a primary's directory that is new to Baton, and to a restored backup. A standby that is new to Baton
# may be arbitrarily stale, so it gets its ID only when it follows a primary.
identify_data() {
  if ! has_own_data_id && [[ -n $data_id || ! -e $data/standby.signal ]]; then assign_data_id; fi
}
