# shellcheck shell=bash
# shellcheck disable=SC2154 # Set by scripts/release and lib.sh.
# Generates the SBOM and the license files of a distribution from its jars. Maven identifies each jar, and the jar's own
# metadata identifies the libraries bundled in it. The release fails if a jar is unknown to Maven or lacks a license text.

# One file per artifact, with the notices that its jar omits, such as those for native code and copyrights.
notices=$root/deploy/notices

# bundled_libraries JAR: prints "GROUP ARTIFACT VERSION" for each library that has metadata in the jar, including its own.
bundled_libraries() {
  local entries entry
  entries=$(unzip -Z1 "$1")
  while read -r entry; do
    unzip -p "$1" "$entry" | tr -d '\r' |
      awk -F = '{ value[$1] = $2 } END { print value["groupId"], value["artifactId"], value["version"] }'
  done < <(grep '^META-INF/maven/.*/pom\.properties$' <<<"$entries")
  while read -r entry; do
    unzip -p "$1" "$entry" | tr -d '\r' | sed -n 's/^\(netty-.*\)\.version=/io.netty \1 /p'
  done < <(grep 'io\.netty\.versions\.properties$' <<<"$entries")
  # The Prometheus client identifies its shaded protobuf only by the package name.
  sed -n 's,^.*/shaded/com_google_protobuf_\([0-9]*\)_\([0-9]*\)_\([0-9]*\)/$,com.google.protobuf protobuf-java \1.\2.\3,p' \
    <<<"$entries"
  # Apache jars list their dependencies. If such a jar bundles other libraries, it bundles those dependencies.
  if grep -qx META-INF/DEPENDENCIES <<<"$entries" && (($(grep -c '/pom\.properties$' <<<"$entries") > 1)); then
    unzip -p "$1" META-INF/DEPENDENCIES | tr -d '\r' |
      sed -n 's/^ *- .* \([^ :]*\):\([^ :]*\):[a-z]*:\([^ :]*\)$/\1 \2 \3/p'
  fi
}

# inventory DISTRIBUTION: prints a JSON object for each jar.
inventory() {
  local path
  while read -r path; do
    bundled_libraries "$1/$path" | sort -u | jq -Rn --arg path "$path" --arg sha256 "$(sha256_of "$1/$path")" \
      '{$path, $sha256, enclosed: [inputs | split(" ") | {group: .[0], name: .[1], version: .[2]}]}'
  done < <(cd "$1" && find lib -name '*.jar' | sort)
}

sha256_of() { sha256sum <"$1" | cut -d ' ' -f 1; }

# add_licenses DISTRIBUTION BOM: writes each license text once, and extracts each jar's own license and notice files.
add_licenses() {
  local to=$1/licenses id text path name library ids own entry
  mkdir -p "$to/texts"
  while read -r id text; do
    base64 -d <<<"$text" >"$to/texts/$id.txt"
  done < <(jq -r '[.components[].licenses[]?.license | select(.id and .text)] | unique_by(.id)[]
    | "\(.id) \(.text.content)"' "$2")

  printf '%s\n' "This file lists the libraries in lib/ and their licenses. The license texts are in texts/. A directory named" \
    "after a jar contains its notices and the licenses of the libraries that it bundles." "" >"$to/INDEX.txt"
  while IFS=$'\t' read -r path name library ids; do
    own=$to/$(basename "$path" .jar)
    while read -r entry; do
      mkdir -p "$own/$(dirname "${entry#META-INF/}")"
      unzip -p "$1/$path" "$entry" >"$own/${entry#META-INF/}"
    done < <(unzip -Z1 "$1/$path" | grep -iE 'licen[cs]e|notice|copying|^META-INF/DEPENDENCIES$' | grep -vE '(/|\.class)$')
    [[ ! -e $notices/$name.txt ]] || install -D -m 644 "$notices/$name.txt" "$own/NOTICE.baton.txt"
    [[ -n $ids ]] || fail "$library declares no license."
    [[ -d $own ]] || has_text "$to/texts" "$ids" ||
      fail "cannot find the text of $ids, the license of $library; add it to $notices/$name.txt."
    printf '%s\n    %s: %s\n' "$path" "$library" "$ids" >>"$to/INDEX.txt"
  done < <(jq -r '.components[] | [.evidence.occurrences[0].location, .name, "\(.group):\(.name):\(.version)",
    ([.licenses[]? | .expression // .license.id // .license.name] | join(", "))] | @tsv' "$1/sbom.cdx.json")
}

# has_text DIRECTORY "ID, ID": checks for the text of at least one license. Several licenses in a POM are alternatives.
has_text() {
  local id
  for id in ${2//[,()]/ }; do
    [[ ! -e $1/$id.txt ]] || return 0
  done
  return 1
}

# add_contents DISTRIBUTION BOM: generates sbom.cdx.json and licenses/ from the output of cyclonedx-maven-plugin.
add_contents() {
  inventory "$1" >"$work/jars.json"
  jq --slurpfile jars "$work/jars.json" --arg version "$version" --arg commit "$commit" \
    -f "$root/scripts/release.d/sbom.jq" "$2" >"$1/sbom.cdx.json" || fail "could not generate the SBOM."
  add_licenses "$1" "$2"
}
