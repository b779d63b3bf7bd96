# shellcheck shell=bash
# shellcheck disable=SC2154 # Set by scripts/input-limits and lib.sh.
# The inputs of scripts/input-limits. A function that is passed to "limit" creates an input of $size, and runs Baton on it.

MB=$((1 << 20))
OK='^ok$'
TOO_LARGE='larger than'
ANY=.

# repeat LINE BYTES
repeat() { head -c "$2" < <(yes -- "$1"); }

# pad FILE [LINE]: prints the file, followed by comments or the given line, up to $size bytes.
pad() {
  cat "$1"
  repeat "${2-# A comment that makes the file larger.}" $((size - $(wc -c <"$1")))
}

# ------------------------------------------------------------------ group files

apply() { cli apply --dry-run -f -; }
padded_group() { pad group.yaml >input && cli "$@"; }
piped_group() { apply < <(pad group.yaml); }
edited_group() { VISUAL="cp input" padded_group group edit g; }
many_groups() { apply < <(seq -f '- {group: g%09.0f, ttl: 10s}' $((size / 32))); }
long_value() { apply < <(printf 'group: g\nttl: ' && repeat 1 $((size * 2)) | tr -d '\n'); }
deep_lists() { apply < <(repeat '[' $((size * 2)) && repeat ']' $((size * 2))); }

# Each group has 4,005 keys and values.
shared_members() {
  apply < <(
    echo "- {group: g, members: &m {$(seq -s , -f 'm%.0f: {priority: 1}' 1000)}}"
    seq -f '- {group: g%.0f, members: *m}' 2 $((size / 4005))
  )
}

inputs_groups() {
  need_coordinator
  echo 'group: g' >group.yaml
  limit "apply" $((16 * MB)) "$OK" "$TOO_LARGE" padded_group apply -f input
  limit "apply, standard input" $((16 * MB)) "$OK" "$TOO_LARGE" piped_group
  limit "group diff" $((16 * MB)) "$OK" "$TOO_LARGE" padded_group group diff -f input
  limit "group edit" $((16 * MB)) "$OK" "$TOO_LARGE" edited_group
  limit "--create-group" $((16 * MB)) "$OK" "$TOO_LARGE" padded_group lock g a --create-group input -- true
  size=320000 try "10,000 groups" "$OK" many_groups
  limit "file full of groups" $((16 * MB)) "larger heap" "$TOO_LARGE" many_groups
  limit "aliases" 5000000 "$OK|larger heap" "keys and values" shared_members
  limit "one value" 131072 "not a duration" "longer than" long_value
  limit "nesting" 100 "expected keys" "levels deep" deep_lists
}

# ------------------------------------------------------------------ configuration

padded_configuration() { pad baton.yaml >input && cli server --check --config input; }
piped_configuration() { cli server --check --config - < <(pad baton.yaml); }

many_values() {
  { cat baton.yaml && echo "unknown: [$(seq -s , $((size - 16)))]"; } >input
  cli server --check --config input
}

inputs_configuration() {
  limit "configuration" $((17 * MB)) "$OK" "$TOO_LARGE" padded_configuration
  limit "configuration, standard input" $((17 * MB)) "$OK" "$TOO_LARGE" piped_configuration
  limit "configuration values" 45000 "unknown key" "keys and values" many_values
  try "endless configuration" "$TOO_LARGE" cli server --check --config /dev/zero
}

# ------------------------------------------------------------------ backups

extended() { cp "$1" input && truncate -s "$size" input && cli "${@:2}" <input; }

# A small backup with a valid checksum, whose first entity is 200 MB long.
expanding_backup() {
  local checksum
  echo 'baton backup 1' >input
  { head -c 10 /dev/zero && printf '\x0c\x80\0\0' && head -c $((200 * MB)) /dev/zero; } | gzip -1 >>input
  checksum=$(sha256sum input | cut -c 1-64 | sed 's/../\\x&/g')
  printf '%b' "$checksum" >>input
  cli snapshot verify input
}

inputs_backups() {
  local quarter=$((23 * MB)) # The JVM reports a little less than 96 MB as usable.
  need_coordinator
  cli snapshot save backup >/dev/null
  try "intact backup" "$OK" cli snapshot verify backup
  limit "snapshot verify" "$quarter" checksum "$TOO_LARGE" extended backup snapshot verify input
  limit "snapshot verify, standard input" "$quarter" checksum "$TOO_LARGE" extended backup snapshot verify -
  limit "snapshot restore" "$quarter" checksum "$TOO_LARGE" extended backup snapshot restore input --config baton.yaml
  size=$((200 * MB)) try "not a backup" "not a Baton backup" extended baton.yaml snapshot verify input
  try "backup that expands" "larger heap" expanding_backup
}

# ------------------------------------------------------------------ certificates, keys and tokens

# padded_copy DIRECTORY FILE ARGUMENT...: runs Baton after copying the directory to "copy" and padding the file there.
padded_copy() {
  rm -rf copy issued
  cp -r "$1" copy
  pad "$1/$2" "" >"copy/$2"
  cli "${@:3}"
}

as_client() { BATON_CREDENTIALS=copy padded_copy "$@" groups --timeout 30s; }

inputs_credentials() {
  local file
  cli certs init --ca ca >/dev/null
  cli certs issue coordinator-n1 --host 127.0.0.1 --ca ca --to node >/dev/null
  cli certs issue ann --ca ca --to user >/dev/null
  mkdir bearer && cp ca/ca.crt bearer && echo example >bearer/token
  stop_all
  BATON_TLS_CA=node/ca.crt BATON_TLS_CERT=node/tls.crt BATON_TLS_KEY=node/tls.key serve secure
  for file in ca.crt tls.crt tls.key; do
    limit "client's $file" "$MB" "$OK" "$TOO_LARGE" as_client user "$file"
    limit "server's $file" "$MB" "$OK" "$TOO_LARGE" padded_copy node "$file" server --check --config baton.yaml \
      --tls.ca=copy/ca.crt --tls.cert=copy/tls.crt --tls.key=copy/tls.key
  done
  limit "token" 4096 "$OK|authenticat" "$TOO_LARGE" as_client bearer token
  for file in ca.crt ca.key; do
    limit "authority's $file" "$MB" "$OK" "$TOO_LARGE" padded_copy ca "$file" certs issue bob --ca copy --to issued
  done
  limit "certificate to renew" "$MB" "$OK" "$TOO_LARGE" padded_copy user tls.crt certs issue ann --ca ca --to copy
  stop_all
}

# ------------------------------------------------------------------ others

# The last line is invalid, so that the command ends after reading the file instead of connecting.
padded_kubeconfig() {
  echo 'kind: Config' >kubeconfig
  { size=$((size - 3)) pad kubeconfig && printf '\n]\n'; } >input
  KUBERNETES_MASTER=http://127.0.0.1:$(http_port n1) KUBERNETES_AUTH_TRYSERVICEACCOUNT=false KUBECONFIG=input \
    cli lb kubernetes g --service g
}

inputs_others() {
  need_coordinator
  limit "kubeconfig" $((3 * MB)) "Kubernetes configuration" "$TOO_LARGE" padded_kubeconfig
  # Neither the JVM nor Baton may expand an argument file.
  size=$((200 * MB)) try "CLI argument file" @input extended baton.yaml @input
  size=$((200 * MB)) try "server argument file" @input extended baton.yaml server @input
}

# ------------------------------------------------------------------ data directory

has_snapshot() { compgen -G 'n1/store/snapshots/*[0-9]/CURRENT' >/dev/null; }

# extend_data PATTERN: copies the data directory, and extends the matching files with zeros.
extend_data() {
  rm -rf copy
  cp -r n1 copy
  case $1 in
    baton.restored) touch copy/baton.restored ;;
    raft-meta.copy) find copy -name raft-meta -exec truncate -s 0 {} + ;; # Only then is the copy read.
  esac
  [[ -n $(find copy -name "$1" -print -exec truncate -s "$size" {} +) ]] || return 125
}

start_on_extended() {
  local code=0
  extend_data "$1" || return
  serve copy || code=1
  cat copy.log >&2
  ((code)) || signal copy KILL
  stop_processes copy
  return "$code"
}

recover_extended() {
  rm -f recovered
  extend_data "$1" && cli recover --config baton.yaml --node.data-dir "$dir/copy" --to recovered --yes
}

inputs_data() {
  local file half=$((46 * MB))
  need_coordinator
  cli group create data >/dev/null
  await 60 "a snapshot" has_snapshot
  stop_all
  for file in baton.marker baton.restored raft-meta raft-meta.copy raft-meta.conf raft-meta.conf.copy CURRENT; do
    limit "$file" "$MB" "$ANY" "$TOO_LARGE" start_on_extended "$file"
  done
  for file in 'log_*' 'MANIFEST-*'; do
    limit "$file" "$half" "$ANY" "$TOO_LARGE" start_on_extended "$file"
  done
  limit "log_* in baton recover" "$half" "$OK" "$OK" recover_extended 'log_*'
  # These files have no limit, because they are never read into the heap as a whole.
  for file in committed '*.sst'; do
    size=$((200 * MB)) try "$file" "$ANY" start_on_extended "$file"
  done
}
