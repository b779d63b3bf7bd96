# shellcheck shell=bash
# shellcheck disable=SC2154 # What scripts/release and lib.sh set.
# The SBOM and the licences of a distribution. They begin with the jars that are in it: Maven says what each is, and the
# jar says what it holds. A jar that Maven does not know, or one without a licence's text, ends the release.

# What jars don't say of themselves lies here, a file for each artifact: native code, and copyrights.
notices=$root/deploy/notices

# enclosed JAR: a line "GROUP ARTIFACT VERSION" for each library that has left its name in it, itself included.
enclosed() {
  local entries entry
  entries=$(unzip -Z1 "$1")
  while read -r entry; do
    unzip -p "$1" "$entry" | tr -d '\r' |
      awk -F = '{ value[$1] = $2 } END { print value["groupId"], value["artifactId"], value["version"] }'
  done < <(grep '^META-INF/maven/.*/pom\.properties$' <<<"$entries")
  while read -r entry; do
    unzip -p "$1" "$entry" | tr -d '\r' | sed -n 's/^\(netty-.*\)\.version=/io.netty \1 /p'
  done < <(grep 'io\.netty\.versions\.properties$' <<<"$entries")
  # Prometheus' client tells it by the name of a package alone.
  sed -n 's,^.*/shaded/com_google_protobuf_\([0-9]*\)_\([0-9]*\)_\([0-9]*\)/$,com.google.protobuf protobuf-java \1.\2.\3,p' \
    <<<"$entries"
  # Apache's jars list what they depend on. One that holds other libraries holds these.
  if grep -qx META-INF/DEPENDENCIES <<<"$entries" && (($(grep -c '/pom\.properties$' <<<"$entries") > 1)); then
    unzip -p "$1" META-INF/DEPENDENCIES | tr -d '\r' |
      sed -n 's/^ *- .* \([^ :]*\):\([^ :]*\):[a-z]*:\([^ :]*\)$/\1 \2 \3/p'
  fi
}

# inventory DISTRIBUTION: an object of JSON for each jar.
inventory() {
  local path
  while read -r path; do
    enclosed "$1/$path" | sort -u | jq -Rn --arg path "$path" --arg sha256 "$(sha256_of "$1/$path")" \
      '{$path, $sha256, enclosed: [inputs | split(" ") | {group: .[0], name: .[1], version: .[2]}]}'
  done < <(cd "$1" && find lib -name '*.jar' | sort)
}

sha256_of() { sha256sum <"$1" | cut -d ' ' -f 1; }

# add_licenses DISTRIBUTION BOM: the licences' texts once, and for each jar what it brings.
add_licenses() {
  local to=$1/licenses id text path name library ids own entry
  mkdir -p "$to/texts"
  while read -r id text; do
    base64 -d <<<"$text" >"$to/texts/$id.txt"
  done < <(jq -r '[.components[].licenses[]?.license | select(.id and .text)] | unique_by(.id)[]
    | "\(.id) \(.text.content)"' "$2")

  printf '%s\n' "The libraries in lib/, and their licences. texts/ has each licence's text. A directory that is called like" \
    "a jar has its notices, and the licences of what it holds." "" >"$to/INDEX.txt"
  while IFS=$'\t' read -r path name library ids; do
    own=$to/$(basename "$path" .jar)
    while read -r entry; do
      mkdir -p "$own/$(dirname "${entry#META-INF/}")"
      unzip -p "$1/$path" "$entry" >"$own/${entry#META-INF/}"
    done < <(unzip -Z1 "$1/$path" | grep -iE 'licen[cs]e|notice|copying|^META-INF/DEPENDENCIES$' | grep -vE '(/|\.class)$')
    [[ ! -e $notices/$name.txt ]] || install -D -m 644 "$notices/$name.txt" "$own/NOTICE.baton.txt"
    [[ -n $ids ]] || fail "$library names no licence."
    [[ -d $own ]] || has_text "$to/texts" "$ids" ||
      fail "nothing has the text of $ids, the licence of $library; put it into $notices/$name.txt."
    printf '%s\n    %s: %s\n' "$path" "$library" "$ids" >>"$to/INDEX.txt"
  done < <(jq -r '.components[] | [.evidence.occurrences[0].location, .name, "\(.group):\(.name):\(.version)",
    ([.licenses[]? | .expression // .license.id // .license.name] | join(", "))] | @tsv' "$1/sbom.cdx.json")
}

# has_text DIRECTORY "ID, ID": of one at least, since a POM that names several leaves the choice.
has_text() {
  local id
  for id in ${2//[,()]/ }; do
    [[ ! -e $1/$id.txt ]] || return 0
  done
  return 1
}

# add_contents DISTRIBUTION BOM: sbom.cdx.json and licenses/, from what cyclonedx-maven-plugin has written.
add_contents() {
  inventory "$1" >"$work/jars.json"
  jq --slurpfile jars "$work/jars.json" --arg version "$version" --arg commit "$commit" \
    -f "$root/scripts/release.d/sbom.jq" "$2" >"$1/sbom.cdx.json" || fail "no SBOM could be made."
  add_licenses "$1" "$2"
}
