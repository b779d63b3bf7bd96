# shellcheck shell=bash
# shellcheck disable=SC2154 # Set by scripts/release and lib.sh.
# Generates the SBOM of a distribution from its jars. Maven identifies each jar, and the jar's own metadata identifies the
# libraries bundled in it. The release fails if a jar is unknown to Maven.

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

# check_licenses DISTRIBUTION: fails if a library's POM declares SPDX licenses, and the index names none of them.
check_licenses() {
  local path declared indexed
  while read -r path declared; do
    indexed=$(grep -xF -A 1 "$path" "$1/licenses/INDEX.txt" | sed -n 's/^  License: //p')
    [[ -z $declared || " $declared " == *" $indexed "* ]] ||
      fail "$path declares $declared, not $indexed; update deploy/licenses.txt."
  done < <(jq -r '.components[] | [.evidence.occurrences[0].location, (.licenses[]?.license.id // empty)] | join(" ")' \
    "$1/sbom.cdx.json")
}

# add_contents DISTRIBUTION BOM: generates sbom.cdx.json from the output of cyclonedx-maven-plugin.
add_contents() {
  inventory "$1" >"$work/jars.json"
  jq --slurpfile jars "$work/jars.json" --arg version "$version" --arg commit "$commit" \
    -f "$root/scripts/release.d/sbom.jq" "$2" >"$1/sbom.cdx.json" || fail "could not generate the SBOM."
  # The build of 0.3.0 does not collect the licenses.
  [[ -d $1/licenses ]] || "$java" "$root/deploy/src/build/CollectLicenses.java" "$root" "$1"
  check_licenses "$1"
}
