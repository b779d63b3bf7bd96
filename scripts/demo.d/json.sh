# shellcheck shell=bash
# Converts the output of `baton -o json` to lines, without jq. A row is one element of a list in the response, written as
# tab-separated name=value fields. Nested fields have dotted names, such as progress.resyncPermille.

# rows LIST: reads JSON from standard input, and prints one row for each element of the named list in the object, or of
# the array if LIST is ".".
rows() {
  awk -v list="${1#.}" '
    BEGIN { top = list == "" ? 2 : 3 }
    function text(token) {
      token = substr(token, 2, length(token) - 2)
      gsub(/\\"/, "\"", token); gsub(/\\[nt]/, " ", token); gsub(/\\\\/, "\\", token)
      return token
    }
    # name[d] is the key of the container at depth d. A row is an object in the list, at depth top.
    function path(key,    d, whole) {
      whole = ""
      for (d = top + 1; d <= depth; d++) whole = whole name[d] "."
      return whole key
    }
    function key_here() { return kind[depth] == "[" ? count[depth]++ : key }
    function open(token,    called) {
      called = depth ? key_here() : ""
      depth++
      kind[depth] = token; name[depth] = called; count[depth] = 0
      if (depth == top && name[top - 1] == list && token == "{") { row = ""; inside = 1 }
    }
    function close_() {
      if (depth == top && inside) { print substr(row, 2); inside = 0 }
      depth--
    }
    function value(what,    called) {
      called = key_here()
      if (inside) row = row "\t" path(called) "=" what
    }
    {
      rest = $0
      while (match(rest, /"([^"\\]|\\.)*"|[][{}:,]|[^][{}:," \t]+/)) {
        token = substr(rest, RSTART, RLENGTH)
        rest = substr(rest, RSTART + RLENGTH)
        if (token == "{" || token == "[") open(token)
        else if (token == "}" || token == "]") close_()
        else if (token == ":" || token == ",") continue
        else if (token ~ /^"/ && kind[depth] == "{" && rest ~ /^[ \t]*:/) key = text(token)
        else if (token ~ /^"/) value(text(token))
        else value(token)
      }
    }'
}

# having NAME=VALUE...: prints the rows that contain all of these fields.
having() {
  awk -F '\t' '
    BEGIN { for (i = 1; i < ARGC; i++) wanted[ARGV[i]]; ARGC = 1 }
    {
      found = 0
      for (i = 1; i <= NF; i++) if ($i in wanted) found++
      for (each in wanted) found--
      if (found == 0) print
    }' "$@"
}

# cell NAME: prints the value of that field for each row.
cell() {
  awk -F '\t' -v name="$1=" '{
    for (i = 1; i <= NF; i++) if (index($i, name) == 1) print substr($i, length(name) + 1)
  }'
}
