# shellcheck shell=bash
# shellcheck disable=SC2154 # Set by scripts/release and lib.sh.
# Packages the Python, Node and Go clients. Each is a source file or two without dependencies, so the formats are written
# directly. That needs none of the three toolchains, and is reproducible.

client_summary="Client of the local API of Baton, for leader election, locks and jobs"

# reproducible_zip DIRECTORY FILE: archives the directory's files, without entries for directories.
reproducible_zip() {
  local files
  mapfile -t files < <(find "$1" -type f -printf '%P\n' | sort)
  (cd "$1" && "$(dirname "$(readlink -f "$java")")/jar" --create --no-manifest --no-compress --file "$2" \
    "--date=$(date -u -d "@$SOURCE_DATE_EPOCH" +%FT%TZ)" "${files[@]}") || fail "could not write $2."
}

# make_wheel SOURCES OUT
make_wheel() {
  local tree=$work/wheel python_version info file digest
  # A Python version can only have the commit's hash in its local part.
  python_version=$(semantic_version | sed -E 's/-([0-9]{14})\./.dev\1+/')
  info=baton_client-$python_version.dist-info
  mkdir -p "$tree"/{baton,"$info"}
  # Type checkers read the annotations of a package with py.typed, but not those of a single module.
  cp "$1/client/local/python/baton.py" "$tree/baton/__init__.py"
  touch "$tree/baton/py.typed"
  cp "$1/client/local/python/baton_celery.py" "$tree/"
  cp "$1/LICENSE" "$tree/$info/"
  printf '%s\n' "Metadata-Version: 2.1" "Name: baton-client" "Version: $python_version" "Summary: $client_summary" \
    "License: Apache-2.0" "Classifier: Typing :: Typed" "Requires-Python: >=3.9" >"$tree/$info/METADATA"
  printf '%s\n' "Wheel-Version: 1.0" "Generator: baton" "Root-Is-Purelib: true" "Tag: py3-none-any" >"$tree/$info/WHEEL"
  while read -r file; do
    digest=$(sha256_of "$tree/$file" | tr a-f A-F | basenc --base16 -d | basenc --base64url | tr -d =)
    echo "$file,sha256=$digest,$(stat -c %s "$tree/$file")"
  done < <(find "$tree" -type f -printf '%P\n' | sort) >"$work/RECORD"
  echo "$info/RECORD,," | cat "$work/RECORD" - >"$tree/$info/RECORD"
  reproducible_zip "$tree" "$2/baton_client-$python_version-py3-none-any.whl"
}

# make_npm_package SOURCES OUT
make_npm_package() {
  local tree=$work/npm/package
  mkdir -p "$tree"
  cp "$1"/client/local/node/{baton.mjs,types/baton.d.mts} "$1/LICENSE" "$tree/"
  jq -n --arg version "$(semantic_version)" --arg description "$client_summary" \
    '{name: "baton-client", $version, $description, license: "Apache-2.0", type: "module", engines: {node: ">=26"},
      types: "./baton.d.mts", exports: {types: "./baton.d.mts", default: "./baton.mjs"}}' >"$tree/package.json"
  (cd "$work/npm" && find package -type f | sort | reproducible_tar -c -T -) | gzip -n >"$2/baton-client-$version.tgz"
}

# make_go_module SOURCES OUT: writes the directory go/, which serves as a GOPROXY.
make_go_module() {
  local module=baton.example/baton go_version tree versions
  go_version=v$(semantic_version)
  tree=$work/go/$module@$go_version
  versions=$2/go/$module/@v
  mkdir -p "$tree" "$versions"
  cp "$1/client/local/go/baton.go" "$1/LICENSE" "$tree/"
  sed "s,^module .*,module $module," "$1/client/local/go/go.mod" | tee "$versions/$go_version.mod" >"$tree/go.mod"
  jq -n --arg Version "$go_version" '{$Version, Time: (env.SOURCE_DATE_EPOCH | tonumber | todate)}' >"$versions/$go_version.info"
  echo "$go_version" >"$versions/list"
  reproducible_zip "$work/go" "$versions/$go_version.zip"
}

# make_clients SOURCES OUT
make_clients() {
  [[ -d $1/client/local/node/types ]] || { echo "Note: version $version has no client packages." && return; }
  make_wheel "$@"
  make_npm_package "$@"
  make_go_module "$@"
}
