# shellcheck shell=bash
# shellcheck disable=SC2154 # Set by scripts/release and lib.sh.
# Builds the OCI image without a container engine. Its layers are the system, Java, Baton and its AppCDS archive, ordered
# from least to most frequently changed. The system layer contains only what the others need, copied from this machine's
# packages. Jib cannot create a base image, so with it a release would depend on a registry. The cost of this script is
# that it needs Debian or a derivative, and builds only for the architecture of this machine.

# The programs that the launcher, baton-copy, "baton run" and "baton top" execute, and a few for debugging a container.
image_tools=(base64 basename cat chmod cksum cp dash date df dirname env find grep head id ls mawk mkdir mv nice
  patchelf readlink rm sed sleep stat stty tail unshare)
image_user=10001

# java_modules DISTRIBUTION: prints the JDK modules that the classes reference, and one that is only loaded at run time,
# for the JVM's memory and CPU statistics.
java_modules() {
  # Look up each class name that occurs in a class file. jdeps would take over a minute.
  find "$1/lib" -name '*.jar' -exec unzip -qp {} '*.class' -x 'module-info.class' 'META-INF/*' \; 2>/dev/null |
    LC_ALL=C tr -cs 'A-Za-z0-9_/$' '\n' | LC_ALL=C grep -oE '(javax?|jdk|sun|com/sun|org/(w3c|xml|ietf))/.*' >"$work/classes" &&
    "$jdk/bin/jimage" list "$jdk/lib/modules" | awk '
      NR == FNR { used[$1 ".class"]; next }
      /^Module:/ { module = $2 }
      $1 in used { print module }
      END { print "jdk.management" }' "$work/classes" - | sort -u | paste -sd ,
}

# make_java_layer DIRECTORY DISTRIBUTION
make_java_layer() {
  local modules
  modules=$(java_modules "$2") || fail "could not determine the required JDK modules."
  mkdir -p "$1/opt"
  # Some libraries use JavaBeans from java.desktop, but none needs its native GUI or sound libraries.
  "$jdk/bin/jlink" --add-modules "$modules" --strip-debug --no-header-files --no-man-pages --output "$1/opt/java" \
    --exclude-files '/java.desktop/lib/*.so' || fail "jlink could not create a runtime from $jdk."
}

# copy_host_file DIRECTORY FILE: copies a host file to the same path under DIRECTORY, and records its origin.
copy_host_file() {
  install -D -m 755 "$2" "$1/usr${2#/usr}"
  readlink -f "$2" >>"$work/taken"
}

# native_libraries DISTRIBUTION DIRECTORY: extracts the native libraries from the jars, except those built for musl.
native_libraries() {
  local jar
  mkdir "$2"
  while read -r jar; do
    unzip -qoj "$jar" '*.so' -x '*musl*' -d "$2" 2>/dev/null || (($? == 11))
  done < <(find "$1/lib" -name '*.jar' | sort)
}

# make_system_layer DIRECTORY JAVA-LAYER DISTRIBUTION
make_system_layer() {
  local tool file needed
  mkdir -p "$1"/{dev,etc/baton,proc,run,sys,usr/{bin,lib/locale,lib64,share},var/lib}
  ln -s usr/bin usr/lib usr/lib64 "$1/"
  for tool in "${image_tools[@]}"; do
    file=$(PATH=/usr/bin:/bin type -P "$tool") || fail "the image needs $tool, which is not installed on this machine."
    copy_host_file "$1" "$file"
  done
  native_libraries "$3" "$work/native"
  # ldd rejects libraries for other architectures, which the image does not need.
  needed=$(find "$1/usr/bin" "$2/opt/java" "$work/native" -type f \( -name '*.so' -o -perm -u+x \) -exec ldd {} \; 2>/dev/null)
  while read -r file; do
    copy_host_file "$1" "$file"
  done < <(grep -oE '\s/(usr/)?lib[^ ]*' <<<"$needed" | tr -d ' \t' | sort -u)
  ln -s /opt/baton/bin/baton /opt/java/bin/java "$1/usr/bin/"
  ln -s dash "$1/usr/bin/sh"
  ln -s mawk "$1/usr/bin/awk"

  # Without this locale, Java treats file names as ASCII.
  cp -rL /usr/lib/locale/C.utf8 "$1/usr/lib/locale/"
  echo /usr/lib/locale/C.utf8/LC_CTYPE >>"$work/taken"
  cp -L /etc/os-release "$1/etc/"
  cp -r /usr/share/common-licenses "$1/usr/share/"
  readlink -f /etc/os-release >>"$work/taken"
  printf '%s\n' root:x:0:0::/nonexistent:/bin/sh "baton:x:$image_user:$image_user::/nonexistent:/bin/sh" >"$1/etc/passwd"
  printf '%s\n' root:x:0: "baton:x:$image_user:" >"$1/etc/group"
  echo 'hosts: files dns' >"$1/etc/nsswitch.conf"
  # Mount points for the container runtime.
  touch "$1/etc/hosts" "$1/etc/resolv.conf"
}

# Prints the packages that own the files in $work/taken. dpkg lists some files by their paths before the /usr merge.
packages_taken() {
  local file owner
  while read -r file; do
    owner=$(dpkg-query -S "$file" 2>/dev/null || dpkg-query -S "${file#/usr}" 2>/dev/null) ||
      fail "$file belongs to no package, so its license is unknown."
    grep -v '^diversion' <<<"$owner" | sed 's/[:,] .*//'
  done < <(sort -u "$work/taken") | sort -u
}

# add_packages DIRECTORY: adds each package's copyright file, and its status entry in the place where scanners expect it
# in an image without dpkg. Prints an SBOM component for each package.
add_packages() {
  local packages package name
  # Debian keeps the JDK's license in its package. Other JDKs keep it in legal/, which jlink copies.
  ! dpkg-query -S "$jdk/lib/modules" &>/dev/null || echo "$jdk/lib/modules" >>"$work/taken"
  packages=$(packages_taken) || exit 1
  mkdir -p "$1/var/lib/dpkg/status.d"
  for package in $packages; do
    name=${package%:*}
    install -D -m 644 "/usr/share/doc/$name/copyright" "$1/usr/share/doc/$name/copyright"
    # shellcheck disable=SC2016 # dpkg-query expands these variables.
    dpkg-query -W -f 'Package: ${Package}\nStatus: install ok installed\nVersion: ${Version}\nArchitecture: ${Architecture}\nSource: ${source:Package} (${source:Version})\n' \
      "$package" | tee "$1/var/lib/dpkg/status.d/$name" |
      jq -Rn --arg system "$(sed -n 's/^ID=//p' /etc/os-release)" '
        [inputs | capture("(?<key>[^:]+): (?<value>.*)")] | from_entries
        | "pkg:deb/\($system)/\(.Package)@\(.Version | @uri)?arch=\(.Architecture)" as $purl
        | { type: "library", "bom-ref": $purl, name: .Package, version: .Version, $purl,
            licenses: [{license: {name: "See /usr/share/doc/\(.Package)/copyright"}}],
            properties: [{name: "source", value: .Source}] }'
  done
}

# image_sbom SBOM JAVA PACKAGES: prints the distribution's SBOM, extended with Java and the system packages.
image_sbom() {
  jq --slurpfile packages "$3" --arg java "$("$2/bin/java" --full-version)" \
    --arg modules "$(sed -n 's/^MODULES="\(.*\)"/\1/p' "$2/release")" '
    ( [{ type: "platform", "bom-ref": "java", name: ($java | split(" ")[0]), version: ($java | split(" ")[1]),
         licenses: [{expression: "GPL-2.0-only WITH Classpath-exception-2.0"}],
         properties: [{name: "modules", value: $modules}] }] + $packages ) as $more
    | .metadata.component.type = "container"
    | .components[].evidence.occurrences[].location |= "/opt/baton/" + .
    | .components += $more
    | .dependencies[0].dependsOn += [$more[]."bom-ref"]' "$1"
}

# blob FILE MEDIA-TYPE: moves the file into the image's blob store, and prints its descriptor.
blob() {
  local digest
  digest=$(sha256_of "$1")
  jq -cn --arg mediaType "application/vnd.oci.image.$2" --arg digest "sha256:$digest" --argjson size "$(stat -c %s "$1")" \
    '{$mediaType, $digest, $size}'
  mv "$1" "$work/oci/blobs/sha256/$digest"
}

# Prints the OCI name of this machine's architecture.
image_architecture() {
  dpkg --print-architecture | sed 's/^i386$/386/; s/^ppc64el$/ppc64le/'
}

# image_config DIGEST...: prints the image configuration. The digests are those of the uncompressed layers.
image_config() {
  jq -cn --arg architecture "$(image_architecture)" --arg version "$version" --arg commit "$commit" \
    --arg user "$image_user:$image_user" '
    ($ENV.SOURCE_DATE_EPOCH | tonumber | todate) as $created
    | { $created, $architecture, os: "linux",
        config: {
          User: $user,
          Env: ["PATH=/usr/bin", "LANG=C.UTF-8"],
          Entrypoint: ["/opt/baton/bin/baton"],
          Cmd: ["server", "--config", "/etc/baton/baton.yaml"],
          WorkingDir: "/",
          ExposedPorts: {"7000/tcp": {}, "7001/tcp": {}, "7002/tcp": {}},
          Labels: ({title: "Baton", $version, revision: $commit, $created}
            | with_entries(.key |= "org.opencontainers.image." + .)) },
        rootfs: {type: "layers", diff_ids: $ARGS.positional},
        history: [("system", "java", "baton", "archive") | {$created, created_by: "scripts/release: \(.)"}]
          [:$ARGS.positional | length] }' --args "$@"
}

# in_image ROOT COMMAND...: runs a command in an unpacked image, as the root of a new user namespace.
in_image() {
  # shellcheck disable=SC2016 # The inner shell expands its arguments.
  unshare --map-root-user --mount sh -ec '
    for directory in dev proc sys; do mount --rbind "/$directory" "$1/$directory"; done
    exec env -i PATH=/usr/bin LANG=C.UTF-8 unshare --root "$@"' sh "$@"
}

# Writes $work/archive.tar. The image builds its own AppCDS archive, which fits only its Java and its jars' paths and
# timestamps. The archived classes depend on the timing of a training run, so this layer is not reproducible.
make_archive_layer() {
  local layer
  mkdir "$work/root"
  for layer in system java baton; do tar -xf "$work/$layer.tar" --no-same-owner -C "$work/root"; done
  in_image "$work/root" /opt/baton/bin/baton server --prepare ||
    fail "could not build the image's AppCDS archive; this needs user namespaces."
  reproducible_tar -c -f "$work/archive.tar" -C "$work/root" ./opt/baton/archive
}

# pack_image FILE [archive]: writes the layers in $work, and optionally the AppCDS archive, as an OCI layout in one tar file.
pack_image() {
  local layer digests=() layers=() config manifest
  mkdir -p "$work/oci/blobs/sha256" "$work/owned"/{tmp,var/lib/baton}
  for layer in system java baton; do
    reproducible_tar -c -f "$work/$layer.tar" -C "$work/$layer-layer" .
  done
  reproducible_tar -r -f "$work/system.tar" -C "$work/owned" --mode=1777 ./tmp
  reproducible_tar -r -f "$work/system.tar" -C "$work/owned" --mode=700 --owner=$image_user --group=$image_user ./var/lib/baton
  [[ -z ${2:-} ]] || make_archive_layer
  for layer in system java baton "${@:2}"; do
    digests+=("sha256:$(sha256_of "$work/$layer.tar")")
    gzip -n "$work/$layer.tar"
    layers+=("$(blob "$work/$layer.tar.gz" layer.v1.tar+gzip)")
  done
  image_config "${digests[@]}" >"$work/config"
  config=$(blob "$work/config" config.v1+json)
  jq -cn --argjson config "$config" '{schemaVersion: 2, mediaType: "application/vnd.oci.image.manifest.v1+json", $config,
    layers: $ARGS.positional}' --jsonargs "${layers[@]}" >"$work/manifest"
  # For versions of "docker load" that do not support the OCI layout.
  jq -c --arg name "baton:$version" 'def path: "blobs/" + (.digest | sub(":"; "/"));
    [{Config: (.config | path), RepoTags: [$name], Layers: [.layers[] | path]}]' "$work/manifest" >"$work/oci/manifest.json"
  manifest=$(blob "$work/manifest" manifest.v1+json)
  # containerd stores this name as it is, whereas a kubelet asks for the fully qualified form of "baton:VERSION".
  jq -c --arg name "docker.io/library/baton:$version" '{schemaVersion: 2, mediaType: "application/vnd.oci.image.index.v1+json",
    manifests: [. + {annotations: {"org.opencontainers.image.ref.name": "baton", "io.containerd.image.name": $name}}]}' \
    <<<"$manifest" >"$work/oci/index.json"
  echo '{"imageLayoutVersion":"1.0.0"}' >"$work/oci/oci-layout"
  reproducible_tar -c -f "$1" -C "$work/oci" blobs index.json manifest.json oci-layout
}

# make_image DISTRIBUTION OUT
make_image() {
  local jdk name
  jdk=$(dirname "$(dirname "$(readlink -f "$java")")")
  name=$2/baton-$version-$(image_architecture).oci
  make_java_layer "$work/java-layer" "$1"
  make_system_layer "$work/system-layer" "$work/java-layer" "$1"
  add_packages "$work/system-layer" >"$work/packages.json"
  image_sbom "$1/sbom.cdx.json" "$work/java-layer/opt/java" "$work/packages.json" >"$name.cdx.json"
  mkdir -p "$work/baton-layer/opt"
  cp -r "$1" "$work/baton-layer/opt/baton"
  cp "$name.cdx.json" "$work/baton-layer/opt/baton/sbom.cdx.json"
  pack_image "$name.tar" archive
}
