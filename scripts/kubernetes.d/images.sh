# shellcheck shell=bash
# shellcheck disable=SC2154 # Set by scripts/kubernetes and lib.sh.
# Fills the image store of the cluster in $dir. An image is a directory with "rootfs" and the OCI "config.json".

# shellcheck source-path=SCRIPTDIR source=../release.d/packages.sh
source "$root/scripts/release.d/packages.sh"
# shellcheck source-path=SCRIPTDIR source=../release.d/image.sh
source "$root/scripts/release.d/image.sh"

# Builds the layers of the release's image from the working tree's distribution, without the licenses and the SBOM.
add_baton_image() {
  local work distribution=$root/deploy/target/baton runtime=$target/java-layer commit jdk inputs
  jdk=$(dirname "$(dirname "$(readlink -f "$java")")")
  mkdir -p "$target" && work=$(mktemp -d "$dir/images/.XXXXXX")
  exec 9>"$runtime.lock" && flock 9
  # Linking Java takes a minute, so it is repeated only for another JDK or other libraries.
  inputs=$(cat "$jdk/release" && declare -f java_modules make_java_layer && find "$distribution/lib" -name '*.jar' -printf '%P\n' | sort)
  if [[ $(cat "$runtime/inputs" 2>/dev/null) != "$inputs" ]]; then
    rm -rf "$runtime"
    make_java_layer "$runtime" "$distribution"
    echo "$inputs" >"$runtime/inputs"
  fi
  make_system_layer "$work/rootfs" "$runtime" "$distribution"
  cp -r "$runtime/opt" "$work/rootfs"
  exec 9>&-
  cp -rH "$distribution" "$work/rootfs/opt/baton"
  rm -rf "$work/rootfs/opt/baton/archive"
  chmod -R a+rX "$work/rootfs"
  install -d -m 1777 "$work/rootfs/tmp"
  install -d -m 750 -o "$image_user" -g "$image_user" "$work/rootfs/var/lib/baton"
  commit=$(git -C "$root" rev-parse HEAD)
  set_version "$commit" "$distribution"
  image_config >"$work/config.json"
  rm -rf "$work/classes" "$work/native"
  ln -sfn "$work" "$dir/images/baton"
}

# unpack_archive IMAGE FILE
unpack_archive() {
  local manifest layer
  manifest=$(tar -xOf "$2" manifest.json) || fail "$2 is not an image archive with a manifest.json."
  tar -xOf "$2" "$(jq -r '.[0].Config' <<<"$manifest")" >"$1/config.json"
  for layer in $(jq -r '.[0].Layers[]' <<<"$manifest"); do
    tar -xOf "$2" "$layer" | gzip -dcf | tar -x --numeric-owner -C "$1/rootfs"
  done
}

# copy_libraries ROOTFS: copies the shared libraries that the programs in ROOTFS need from this machine.
copy_libraries() {
  { find "$1" -type f \( -name '*.so' -o -perm -u+x \) -exec ldd {} + 2>/dev/null || true; } |
    grep -oE '\s/(usr/)?lib[^ ]*' | sed -E 's,^\s(/usr)?,/usr,' | sort -u | xargs cp -Ln --parents -t "$1"
}

# assemble_image IMAGE DIR [--java] [-- ENTRYPOINT...]
assemble_image() {
  local image=$1 rootfs=$1/rootfs files=$2
  shift 2
  mkdir -p "$rootfs"/{etc,opt,usr/{bin,lib,lib64}}
  mkdir -m 1777 "$rootfs/tmp"
  ln -s usr/bin usr/lib usr/lib64 "$rootfs"
  dpkg-query -L coreutils | grep /bin/ | xargs cp -L -t "$rootfs/usr/bin" /usr/bin/{sh,bash,sed,grep,awk,find,tar,curl,python3}
  cp -r "/usr/lib/$(readlink /usr/bin/python3)" "$rootfs/usr/lib" --preserve=timestamps
  if [[ ${1:-} == --java ]]; then
    shift
    mkdir "$rootfs/opt/java"
    tar -ch --ignore-failed-read --exclude=src.zip -C "$(dirname "$(readlink -f "$java")")/.." bin conf lib release |
      tar -x -C "$rootfs/opt/java"
    ln -s /opt/java/bin/java "$rootfs/usr/bin"
  fi
  [[ ${1:---} == -- ]] || bad_arguments
  copy_libraries "$rootfs"
  tar -c --mode=a+rX -C "$files" . | tar -x --keep-directory-symlink --no-overwrite-dir -C "$rootfs"
  jq -n '{config: {Env: ["PATH=/usr/local/bin:/usr/bin"], Entrypoint: $words | split("\u0000")[1:-1]}}' \
    --rawfile words <(printf '%s\0' "$@") >"$image/config.json"
}

# add_image NAME[:TAG] FILE|DIR [OPTION...]. Running containers keep an earlier image of that name.
add_image() {
  local name=${1##*/} image
  [[ $name =~ ^[a-z0-9][a-z0-9._-]*(:[A-Za-z0-9._-]+)?$ ]] || fail "$1 is not a valid image name."
  [[ -d $dir/images ]] || fail "no cluster is running; start one with \"scripts/kubernetes up\"."
  [[ -e $2 ]] || fail "$2 does not exist."
  image=$(mktemp -d "$dir/images/.XXXXXX")
  mkdir "$image/rootfs"
  if [[ -d $2 ]]; then assemble_image "$image" "${@:2}"; else unpack_archive "$image" "$2"; fi
  ln -sfn "$image" "$dir/images/${name/:/@}"
}
