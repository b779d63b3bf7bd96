# shellcheck shell=bash
# shellcheck disable=SC2154 # Set by scripts/kubernetes and lib.sh.
# Builds images, and imports them on the nodes of the cluster in $dir. Temporary files go to $work.

# shellcheck source-path=SCRIPTDIR source=../release.d/packages.sh
source "$root/scripts/release.d/packages.sh"
# shellcheck source-path=SCRIPTDIR source=../release.d/contents.sh
source "$root/scripts/release.d/contents.sh"
# shellcheck source-path=SCRIPTDIR source=../release.d/image.sh
source "$root/scripts/release.d/image.sh"

# Writes $target/baton.oci.tar as scripts/release does, but from the working tree's distribution, and without the SBOM,
# the system's licenses and the AppCDS archive.
build_baton_image() {
  local distribution=$root/deploy/target/baton runtime=$target/java-layer commit jdk inputs
  jdk=$(dirname "$(dirname "$(readlink -f "$java")")")
  # Linking Java takes a minute, so it is repeated only for another JDK or other libraries.
  inputs=$(cat "$jdk/release" && declare -f java_modules make_java_layer && find "$distribution/lib" -name '*.jar' -printf '%P\n' | sort)
  if [[ $(cat "$runtime.inputs" 2>/dev/null) != "$inputs" ]]; then
    rm -rf "$runtime" "$runtime.inputs" "$target/baton.oci.tar"
    make_java_layer "$runtime" "$distribution"
    echo "$inputs" >"$runtime.inputs"
  fi
  if [[ -e $target/baton.oci.tar ]]; then
    [[ -n $(find "$distribution"/{bin,lib,recipes} "$root/scripts/release.d" -cnewer "$target/baton.oci.tar") ]] || return 0
  fi
  ln -s "$runtime" "$work/java-layer"
  make_system_layer "$work/system-layer" "$runtime" "$distribution"
  mkdir -p "$work/baton-layer/opt/baton"
  tar -c --exclude=./archive -C "$distribution" . | tar -x -C "$work/baton-layer/opt/baton"
  commit=$(git -C "$root" rev-parse HEAD)
  set_version "$commit" "$distribution"
  pack_image "$target/baton.new"
  mv "$target/baton.new" "$target/baton.oci.tar"
}

# Imports Baton's image, and also gives it the name that the chart and the examples have by default.
add_baton_image() {
  local archive=$target/baton.oci.tar
  if [[ -n ${TEST_RELEASE:-} ]]; then
    archive=$(echo "$TEST_RELEASE"/baton-*.oci.tar)
  else
    mkdir -p "$target"
    { flock 9; build_baton_image; } 9>"$target/lock"
  fi
  await 600 "the nodes" has_started
  import_image "$(grep -om 1 'example.org/baton:.*' "$root/deploy/target/baton/examples/kubernetes-cold.yaml")" "$archive"
  tar -xOf "$archive" manifest.json | jq -r '.[0].RepoTags[0]' >"$dir/baton-image"
}

# Adds the image of CoreDNS, which is also that of the pods' sandboxes.
add_system_image() {
  new_rootfs
  cp /bin/sleep "$(shell which coredns)" "$work/rootfs/usr/bin"
  cp "$root/scripts/kubernetes.d/config/Corefile" "$work/rootfs"
  copy_libraries
  import_rootfs example.org/system:1 sleep infinity
}

# import_image NAME FILE: imports an archive on every node, and adds NAME to the name in the archive.
import_image() {
  local n imports=()
  for n in $(seq "$(<"$dir/nodes")"); do
    # shellcheck disable=SC2016 # The node's shell expands these.
    node "$n" bash -eo pipefail -c 'name=$(ctr -n k8s.io images import "$2" | awk "/^unpacking/ && !n++ { print \$2 }")
      [[ $name == "$1" ]] || ctr -n k8s.io images tag --force "$name" "$1" >/dev/null' - "$1" "$(realpath "$2")" &
    imports+=($!)
  done
  for n in "${imports[@]}"; do wait "$n" || fail "could not import $2."; done
}

new_rootfs() {
  mkdir -p "$work/rootfs"/{etc,opt,usr/{bin,lib,lib64}}
  mkdir -m 1777 "$work/rootfs/tmp"
  ln -s usr/bin usr/lib usr/lib64 "$work/rootfs"
}

# Copies the shared libraries that the programs in $work/rootfs need from this machine.
copy_libraries() {
  { find "$work/rootfs" -type f \( -name '*.so' -o -perm -u+x \) -exec ldd {} + 2>/dev/null || true; } |
    grep -oE '\s/(usr/)?lib[^ ]*' | sed -E 's,^\s(/usr)?,/usr,' | sort -u | xargs cp -Ln --parents -t "$work/rootfs"
}

# import_rootfs NAME ENTRYPOINT...: imports $work/rootfs as an image with one layer.
import_rootfs() {
  tar -cf "$work/layer.tar" -C "$work/rootfs" .
  jq -n --arg architecture "$(image_architecture)" --arg layer "sha256:$(sha256_of "$work/layer.tar")" \
    --rawfile words <(printf '%s\0' "$@") '{$architecture, os: "linux", rootfs: {type: "layers", diff_ids: [$layer]},
      config: {Env: ["PATH=/usr/local/bin:/usr/bin"], Entrypoint: $words | split("\u0000")[1:-1]}}' >"$work/config.json"
  jq -n --arg name "$1" '[{Config: "config.json", RepoTags: [$name], Layers: ["layer.tar"]}]' >"$work/manifest.json"
  tar -cf "$work/image.tar" -C "$work" layer.tar config.json manifest.json
  import_image "$1" "$work/image.tar"
}

# assemble_image NAME DIR [--java] [-- ENTRYPOINT...]
assemble_image() {
  local name=$1 files=$2 rootfs=$work/rootfs
  shift 2
  new_rootfs
  dpkg-query -L coreutils | grep /bin/ | xargs cp -L -t "$rootfs/usr/bin" /usr/bin/{sh,bash,sed,grep,awk,find,tar,curl,python3}
  tar -c --exclude='config-*' -C /usr/lib "$(readlink /usr/bin/python3)" | tar -x -C "$rootfs/usr/lib"
  if [[ ${1:-} == --java ]]; then
    shift
    mkdir "$rootfs/opt/java"
    tar -ch --ignore-failed-read --exclude=src.zip -C "$(dirname "$(readlink -f "$java")")/.." bin conf lib release |
      tar -x -C "$rootfs/opt/java"
    ln -s /opt/java/bin/java "$rootfs/usr/bin"
  fi
  [[ ${1:---} == -- ]] || bad_arguments
  copy_libraries
  tar -c --mode=a+rX -C "$files" . | tar -x --keep-directory-symlink --no-overwrite-dir -C "$rootfs"
  import_rootfs "$name" "${@:2}"
}

# add_image [REGISTRY/]NAME[:TAG] FILE|DIR [OPTION...]. Running containers keep an earlier image of that name.
add_image() {
  local name=$1
  [[ ${name##*/} =~ ^[a-z0-9][a-z0-9._-]*(:[A-Za-z0-9._-]+)?$ ]] || fail "$1 is not a valid image name."
  [[ $name == */* ]] || name=example.org/$name
  [[ ${name##*/} == *:* ]] || name+=:1
  [[ -e $2 ]] || fail "$2 does not exist."
  if [[ -d $2 ]]; then assemble_image "$name" "${@:2}"; else import_image "$name" "$2"; fi
}

# with_work_directory COMMAND...
with_work_directory() (
  require_cluster
  find_java
  work=$(mktemp -d "$dir/image.XXXXXX")
  trap 'rm -rf "$work"' EXIT
  "$@"
)
