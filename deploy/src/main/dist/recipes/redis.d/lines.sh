# shellcheck shell=bash disable=SC2154,SC2034 # settings.sh sets $server_command, and check.sh uses the results.
# Reads from the configuration what no server tells: where a setting is, the new names of commands, and the primary that
# the recipe's options override. All other values come from a scratch server, which also finds the syntax errors.

readonly DIRECTIVES='include|dir|rename-command|replicaof|slaveof|port|bind|protected-mode|tls-|cluster-enabled|aclfile|user|requirepass'

# By setting, by "user NAME" and by "command NAME": the last place that sets it, such as "line 3 of redis.conf".
declare -A place
# By a command's original name: its new name, which is empty if the command is disabled.
declare -A renamed
former_primary=()

read_lines() {
  local LC_ALL=C directory=$PWD depth=0 argument words=() needs_value=no
  set -- "${server_command[@]:1}"
  if (($# > 0)) && [[ $1 != -* ]]; then
    read_file "$1"
    shift
  fi
  for argument in "$@"; do
    if [[ $argument == --* && ($needs_value == no || ${words[0]} == save) ]]; then
      note_directive "the option --${words[0]:-}" "${words[@]}"
      split_line "${argument#--}"
      if ((${#words[@]} == 1)); then needs_value=yes; fi
    else
      words+=("$argument")
      needs_value=no
    fi
  done
  note_directive "the option --${words[0]:-}" "${words[@]}"
}

read_file() {
  local file=$1 depth=$((depth + 1)) line words
  [[ $file == /* ]] || file=$directory/$file
  ((depth < 50)) || fail "the configuration file $file includes itself"
  while IFS= read -r line; do
    split_line "${line#*:}"
    note_directive "line ${line%%:*} of $file" "${words[@]}"
  done < <(LC_ALL=C grep -saniE "^[[:space:]]*[\"']?($DIRECTIVES)" -- "$file")
}

# split_line TEXT: sets $words, with the server's rules for quotes and escapes.
split_line() {
  local rest=$1 word quoted character
  local in_double='"(([^"\]|\\.)*)"' in_single="'(([^']|[\\]')*)'"
  local next="^[[:space:]]*([^[:space:]\"']*)($in_double|$in_single)?(.*)\$"
  local escape='^([^\]*)\\(x[[:xdigit:]]{2}|.)(.*)$'
  words=()
  while [[ $rest =~ $next && -n ${BASH_REMATCH[1]}${BASH_REMATCH[2]} ]]; do
    word=${BASH_REMATCH[1]}${BASH_REMATCH[5]//\\\'/\'} quoted=${BASH_REMATCH[3]} rest=${BASH_REMATCH[7]}
    while [[ $quoted =~ $escape ]]; do
      character=${BASH_REMATCH[2]}
      [[ $character != @(x??|[nrtba]) ]] || printf -v character %b "\\$character"
      word+=${BASH_REMATCH[1]}$character quoted=${BASH_REMATCH[3]}
    done
    words+=("$word$quoted")
  done
}

# note_directive PLACE [NAME VALUE...]
note_directive() {
  (($# >= 3)) || return 0
  place[${2,,}]=$1
  case ${2,,} in
    dir) if [[ $3 == /* ]]; then directory=$3; else directory+=/$3; fi ;;
    include) include_files "$3" ;;
    user) place[user $3]=$1 ;;
    rename-command) note_new_name "$1" "$3" "${4:-}" ;;
    replicaof | slaveof)
      place[replicaof]=$1
      read -ra former_primary <<<"${*:3}"
      ;;
  esac
}

include_files() {
  local IFS='' file pattern=$1
  # shellcheck disable=SC2086 # The pattern is to be expanded, and the empty IFS keeps it in one piece.
  if [[ $pattern == /* ]]; then set -- $pattern; else set -- "$directory"/$pattern; fi
  IFS=$' \t\n'
  for file; do read_file "$file"; done
}

# note_new_name PLACE OLD NEW: the old name can itself be the result of an earlier line.
note_new_name() {
  local name original=${2^^}
  [[ -n $original ]] || return 0
  for name in "${!renamed[@]}"; do
    [[ ${renamed[$name]^^} != "${2^^}" ]] || original=$name
  done
  renamed[$original]=$3
  place[command $original]=$1
}

# refuse_line SETTING PROBLEM: fails with the setting's place. It never quotes the line, which can have a password.
refuse_line() {
  fail "${place[$1]:-the default of $1}: $2"
}
