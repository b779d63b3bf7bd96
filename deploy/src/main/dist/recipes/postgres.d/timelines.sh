# shellcheck shell=bash disable=SC2034,SC2154
# Compares the local WAL with the primary's.
#
# Two members that are promoted without knowing of each other choose the same timeline number. Neither replication nor
# pg_rewind notices that, and both would corrupt the data. So each promotion adds "TIMELINE:RANDOM" to the file
# "promotions", which replicas copy from their primary.

# Sets wal_timeline to the newest timeline that has local WAL, and known_timeline to the newest that has a history file.
read_timelines() {
  local segments=(1 "$data"/pg_wal/+([0-9A-F])) histories=(1 "$data"/pg_wal/*.history) name
  name=${segments[-1]##*/}
  wal_timeline=$((16#${name:0:8}))
  name=${histories[-1]##*/}
  known_timeline=$((16#${name:0:8}))
}

# Sets the array promotions to the entries for the timelines that are known locally.
read_promotions() {
  local entries=() entry
  read_timelines
  promotions=()
  [[ ! -s $state/promotions ]] || read -r -a entries <"$state/promotions"
  for entry in "${entries[@]}"; do
    ((${entry%:*} > known_timeline)) || promotions+=("$entry")
  done
}

save_promotions() {
  write_file "$state/promotions" "$*"
  sync "$state/promotions" "$state"
}

record_promotion() {
  read_promotions
  save_promotions "${promotions[@]}" "$((known_timeline + 1)):$(</proc/sys/kernel/random/uuid)"
}

timelines_collide() {
  local entry
  read_promotions
  for entry in "${promotions[@]}"; do
    [[ " $primary_promotions" != *" ${entry%:*}:"* || $primary_promotions == *"$entry"* ]] || return 0
  done
  return 1
}

# has_diverged OFFSET: checks whether the local WAL up to the offset has anything that is not in the primary's history.
has_diverged() {
  read_timelines
  [[ -z ${timeline_ends[known_timeline]:-} ]] || (($1 > ${timeline_ends[wal_timeline]:--1}))
}

# segment_of OFFSET: prints the name of the WAL file that contains the offset, without its timeline.
segment_of() { printf '%08X%08X' $(($1 >> 32)) $((($1 & 0xffffffff) / segment_bytes)); }

primary_lacks_wal() { [[ $(segment_of "$1") < $primary_oldest_segment ]]; }

has_local_wal() { compgen -G "$data/pg_wal/????????$(segment_of "$1")" >/dev/null; }

# Prints the offset that the data files have reached, according to the array control.
control_offset() {
  local checkpoint minimum
  checkpoint=$(lsn_offset "${control[Latest checkpoint location]}")
  minimum=$(lsn_offset "${control[Minimum recovery ending location]}")
  echo $((minimum > checkpoint ? minimum : checkpoint + 1))
}
