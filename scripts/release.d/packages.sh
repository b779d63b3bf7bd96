# shellcheck shell=bash
# shellcheck disable=SC2154 # Set by scripts/release and lib.sh.
# Builds the tar archive, the Helm chart and the Debian package from a distribution. Temporary files go to $work.

# set_version COMMIT DISTRIBUTION: sets version, and SOURCE_DATE_EPOCH, which is the timestamp of all packaged files. A
# snapshot's version contains the commit's time and hash, so that snapshots are distinct and sort in order.
set_version() {
  SOURCE_DATE_EPOCH=$(git -C "$root" log -1 --format=%ct "$1")
  export SOURCE_DATE_EPOCH
  version=$("$2/bin/baton" version)
  version=${version#baton }
  version=${version/%SNAPSHOT/$(date -u -d "@$SOURCE_DATE_EPOCH" +%Y%m%d%H%M%S).${1:0:7}}
}

# Prints the version with a "g" before a snapshot's hash, because semantic versioning forbids a numeric part with a leading zero.
semantic_version() { sed -E 's/(-[0-9]{14}\.)/\1g/' <<<"$version"; }

# reproducible_tar ARGUMENT...: runs tar so that the output does not depend on the files' owners, timestamps or order.
reproducible_tar() {
  tar --format=gnu --sort=name "--mtime=@$SOURCE_DATE_EPOCH" --owner=0 --group=0 --numeric-owner \
    --mode=u+w,go-w,a+rX --hard-dereference "$@"
}

# make_archive DISTRIBUTION OUT
make_archive() {
  reproducible_tar -c -C "$1" --transform "s,^\.,baton-$version,S" . | gzip -n >"$2/baton-$version.tar.gz"
}

# set_chart_version DISTRIBUTION: makes the chart refer to this release's image. Releases before 0.3.0 have no chart.
set_chart_version() {
  local file=$1/helm/baton/Chart.yaml chart_version
  chart_version=$(semantic_version)
  [[ ! -e $file ]] || sed -i "/^#/d; s/^version: .*/version: $chart_version/; s/^appVersion: .*/appVersion: $version/" "$file"
}

# make_chart DISTRIBUTION OUT: writes the layout of "helm package", but reproducibly and without Helm.
make_chart() {
  [[ -d $1/helm ]] || { echo "Note: version $version has no Helm chart." && return; }
  (cd "$1/helm" && find baton -type f | sort | reproducible_tar -c -T -) | gzip -n >"$2/baton-chart-$version.tgz"
}

# make_deb DISTRIBUTION OUT
make_deb() {
  local tree=$work/deb templates=$root/deploy/debian file size
  # dpkg sorts 0.2.0~anything before 0.2.0.
  local debian_version=${version//-/\~}
  rm -rf "$tree"
  mkdir -p "$tree"/{DEBIAN,etc/baton,lib/systemd/system,usr/{bin,lib/baton/packaged,share/doc/baton}}
  for file in "$1"/*; do
    case ${file##*/} in
      bin | lib | recipes) cp -r "$file" "$tree/usr/lib/baton/packaged/" ;;
      share) cp -r "$file" "$tree/usr/" ;;
      LICENSE) cat "$templates/copyright" >"$tree/usr/share/doc/baton/copyright" ;;
      *) cp -r "$file" "$tree/usr/share/doc/baton/" ;;
    esac
  done
  find "$tree/usr/share" -path '*/man/*' -type f -exec gzip -9n {} +
  ln -s ../lib/baton/current/bin/baton "$tree/usr/bin/baton"
  for file in "$1"/examples/*.service; do
    sed 's,/opt/baton/bin/baton,/usr/bin/baton,' "$file" >"$tree/lib/systemd/system/${file##*/}"
  done
  chmod -R u+w,go-w,a+rX "$tree"

  (cd "$tree" && find . -type f -printf '%P\0' | sort -z | xargs -0 md5sum) >"$work/md5sums"
  # The result of du would depend on the file system.
  size=$(find "$tree" -type f -printf '%s\n' | awk '{ sum += int(($1 + 1023) / 1024) } END { print sum }')
  install -m 644 "$work/md5sums" "$tree/DEBIAN/"
  install -m 755 "$templates"/{postinst,prerm,postrm} "$tree/DEBIAN/"
  sed "s/@VERSION@/$debian_version/; s/@SIZE@/$size/" "$templates/control" >"$tree/DEBIAN/control"
  find "$tree" -exec touch -h -d "@$SOURCE_DATE_EPOCH" {} +
  # The jars are already compressed, so xz would take minutes and gain nothing.
  dpkg-deb --root-owner-group -Zgzip -z6 --build "$tree" "$2/baton_${debian_version}_all.deb" >/dev/null
}
