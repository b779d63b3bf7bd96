# shellcheck shell=bash
# shellcheck disable=SC2154 # What scripts/release and lib.sh set.
# The archive and the Debian package, each of a distribution's directory. They are made in $work.

# describe COMMIT DISTRIBUTION: sets version, and SOURCE_DATE_EPOCH: the time of every file. Snapshots are told apart,
# and put in order, by their commits.
describe() {
  SOURCE_DATE_EPOCH=$(git -C "$root" log -1 --format=%ct "$1")
  export SOURCE_DATE_EPOCH
  version=$("$2/bin/baton" version)
  version=${version#baton }
  version=${version/%SNAPSHOT/$(date -u -d "@$SOURCE_DATE_EPOCH" +%Y%m%d%H%M%S).${1:0:7}}
}

# steady_tar ARGUMENT...: the same files give the same bytes, whoever has written them, when, and in which order.
steady_tar() {
  tar --format=gnu --sort=name "--mtime=@$SOURCE_DATE_EPOCH" --owner=0 --group=0 --numeric-owner \
    --mode=u+w,go-w,a+rX --hard-dereference "$@"
}

# make_archive DISTRIBUTION OUT
make_archive() {
  steady_tar -c -C "$1" --transform "s,^\.,baton-$version,S" . | gzip -n >"$2/baton-$version.tar.gz"
}

# make_deb DISTRIBUTION OUT
make_deb() {
  local tree=$work/deb templates=$root/deploy/debian file size
  # To dpkg, 0.2.0~anything comes before 0.2.0.
  local debian_version=${version//-/\~}
  rm -rf "$tree"
  mkdir -p "$tree"/{DEBIAN,etc/baton,lib/systemd/system,usr/{bin,lib/baton/packaged,share/doc/baton}}
  for file in "$1"/*; do
    case ${file##*/} in
      bin | lib) cp -r "$file" "$tree/usr/lib/baton/packaged/" ;;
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
  # Not by du, which asks the file system.
  size=$(find "$tree" -type f -printf '%s\n' | awk '{ sum += int(($1 + 1023) / 1024) } END { print sum }')
  install -m 644 "$work/md5sums" "$tree/DEBIAN/"
  install -m 755 "$templates"/{postinst,prerm,postrm} "$tree/DEBIAN/"
  sed "s/@VERSION@/$debian_version/; s/@SIZE@/$size/" "$templates/control" >"$tree/DEBIAN/control"
  find "$tree" -exec touch -h -d "@$SOURCE_DATE_EPOCH" {} +
  # Jars are compressed already: xz would take minutes, and gain nothing.
  dpkg-deb --root-owner-group -Zgzip -z6 --build "$tree" "$2/baton_${debian_version}_all.deb" >/dev/null
}
